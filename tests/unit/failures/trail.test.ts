import { expect, test } from 'vitest';
import { takesEffectOnce } from '../../../src/failures/obligations/services/values.ts';
import type { CodeOfRun } from '../../../src/failures/own-code/code-of-run.ts';
import { RecordedRun } from '../../../src/failures/record/recorded-run.ts';
import { type Holding, holdingsOf } from '../../../src/failures/trail/holdings.ts';
import { divergencesOf } from '../../../src/failures/trail/replicas.ts';
import type { Trail } from '../../../src/failures/trail/trail.ts';
import type { Change } from '../../../src/harness/nodes/variables/changes.ts';
import type { RecordedStep } from '../../../src/testkit/lab-test/observed-run/run-record.ts';

function runOf(parts: readonly Partial<RecordedStep>[], texts: string[] = []): RecordedRun {
  const steps = parts.map((part, at): RecordedStep => ({ event: at + 1, atMs: at, node: 0, told: 'timer', ...part }));
  const nodes = [0, 1].map((id) => ({ name: `server ${id}`, kind: 'server' as const }));
  return new RecordedRun({ endMs: 9, nodes, steps, texts, messages: [], faults: [], stops: [], stacks: [], code: {} });
}

test('an element is gone when its list is cut before it', () => {
  const changes: Change[] = [
    [['.list'], { kind: 'list', keys: [], items: ['1'] }, 0],
    [['.list', '[1]'], '2', 0],
    [['.list', '[2]'], '3', 0],
    [['.list', '[0]'], null, 0],
  ];
  const run = runOf(changes.map((change) => ({ changes: [change] })));
  const code = { variables: { shown: (change: Change) => change } } as CodeOfRun;
  expect(holdingsOf(run, code, [['.list', '[2]']]).map(({ after }) => after)).toEqual(['3', undefined]);
});

/** Is a step accused where an append is at indices 1 and 3, and the steps leave these values of its key? */
function isAccused(values: readonly (string | undefined)[], firstStep = [{ index: 1, command: 0 }]): boolean {
  const run = runOf(
    [firstStep, [{ index: 2, command: 1 }], [{ index: 3, command: 0 }]].map((applies) => ({ applies })),
    ['{"op":"Append","key":"k","value":"x"}', '{"op":"InstallShard"}'],
  );
  const holdings = run.record.steps.flatMap((step, at): Holding | [] =>
    values[at] === undefined ? [] : { step, path: [], site: 0, before: 'old', after: values[at], whole: values[at] },
  );
  const entries = [1, 3].map((index) => ({ event: index, node: 0, index, command: 0 }));
  const trail = { run, failure: { kind: 'safety' }, key: 'k', holdings, entries, requests: [] };
  return takesEffectOnce(trail as unknown as Trail) !== undefined;
}

test('a write is applied twice only if it has had an effect, which nothing has wiped out', () => {
  expect(isAccused(['ax', undefined, 'axx'])).toBe(true);
  expect(isAccused(['ax', 'a', 'ax'])).toBe(false);
  const withMove = [
    { index: 0, command: 1 },
    { index: 1, command: 0 },
  ];
  expect(isAccused(['a', undefined, 'ax'], withMove)).toBe(false);
});

test('a leader whose service executes an entry late has not diverged', () => {
  const applying = (index: number) => ({ told: 'rpc', applies: [{ index, command: 0 }] });
  const storing = (value: string, site = 7) => ({ changes: [[['.value'], value, site]] });
  const divergencesWith = (lateSite: number) =>
    divergencesOf(
      runOf([
        { node: 0, told: 'boot', role: { term: 1, isLeader: true } },
        { node: 1, told: 'boot' },
        { node: 1, ...applying(1), ...storing('1') },
        { node: 1, ...applying(2), ...storing('2') },
        applying(1),
        applying(2),
        storing('2', lateSite),
      ]),
      [['.value']],
    );
  expect(divergencesWith(7)).toEqual([]);
  // This statement executes no entries, so the leader has changed its state outside the log.
  expect(divergencesWith(8)).toMatchObject([{ index: 1, odd: { node: 0 } }]);
});
