import { expect, test } from 'vitest';
import { Search, whyIdle } from '../../../src/runner/execution/search/search.ts';
import { SingleCrashes } from '../../../src/scenarios/own-lab/single-crashes.ts';
import { Workload } from '../../../src/scenarios/own-lab/workload.ts';

test.for([
  ['no node stays down', [], false, true],
  ['a node of another kind stays down', ['master'], false, true],
  ['a peer stays down, and another one may', ['server'], true, true],
  ['as many peers stay down as may', ['server'], false, false],
] as const)('whether a server may crash and recover if %s', ([, down, mayStayDown, isPossible]) => {
  const mortal = [{ kind: 'server' }];
  const cluster = { world: { nowMs: 0 }, inService: mortal, stopped: new Set(down.map((kind) => ({ kind }))) };
  const workload = { cluster, mortal, faults: { recoveryMs: 1000 }, mayStayDown: () => mayStayDown };
  expect(new SingleCrashes({ workload }).isPossible).toBe(isPossible);
});

test.for([
  ['get', '["all"]'],
  ['dump', '["x"]'],
])('a read with %s runs during faults only if the model draws that method', async ([method, args]) => {
  const calls = [];
  const cluster = {
    lab: { model: { reads: [[method, 'all']] } },
    code: { draw: () => ({ method: 'get', args: '["x"]' }) },
    progress: { onDraw() {} },
    call: async (_, input) => void calls.push(input),
  };
  const workload = new Workload(cluster, { pick: ([first]) => first });
  await workload.operate({});
  await workload.readOne({});
  expect(calls.at(-1)).toEqual({ method: 'get', args });
});

test.for([
  [undefined, true],
  ['fifo', false],
])('whether the search holds goroutines if the network is %s', ([network, holds]) => {
  const scenarios = [{ premises: [], scenario: { lab: { network } } }];
  for (const way of ['plain', 'holds']) {
    const search = new Search({ scenarios, seed: 3, holds: true, ways: [way] });
    expect(search.runAt(0).variation?.strategy.name === 'holds').toBe(holds);
  }
  expect(whyIdle('holds', { scenarios }) === undefined).toBe(holds);
});
