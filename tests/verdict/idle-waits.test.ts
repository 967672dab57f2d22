import { expect, test } from 'vitest';
import { pause } from '../../src/harness/faults/node-faults.ts';
import type { NodeSpec, SimNode } from '../../src/harness/nodes/sim-node.ts';
import type { World } from '../../src/harness/world.ts';
import type { Evidence } from '../../src/testkit/lab-test/failure.ts';
import { IdleWaits } from '../../src/testkit/lab-test/run-or-judge.ts';
import { simulate } from '../unit/harness/small-world.ts';

/** A node that does what the driver says. `ask` and `wait` return only after `return`, and a request is answered only after `reply`. */
const PUPPET = `(runtime) => {
  const [calls, requests] = [[], []];
  const wait = () => new Promise((resolve) => calls.push(resolve));
  const send = (to) => void runtime.rpc(to, 'Put', 1);
  const commands = {
    wait,
    send,
    ask(to) {
      send(to);
      return wait();
    },
    return: () => calls.shift()(null),
    reply: () => requests.shift()(null),
    role: () => runtime.role(2, false),
    apply: () => runtime.apply(1, null, false),
    snapshot: () => runtime.applySnapshot(1, 1, '', false),
  };
  return {
    onRpc: () => new Promise((resolve) => requests.push(resolve)),
    onCall: (method, args) => commands[method](...args),
  };
}`;

/** The steps that can happen at a group of two servers, which has two clerks and a controller. */
function stepsIn(world: World, evidence: Evidence[]) {
  const boot = (name: string, spec: Partial<NodeSpec>) => {
    const node = world.addNode({ name, program: 'puppet', options: {}, ...spec });
    world.boot(node);
    return node;
  };
  const server = boot('server', { options: { servers: [0, 1] } });
  const peer = boot('peer', { options: { servers: [0, 1] } });
  const clerk = boot('clerk', { isClient: true });
  const other = boot('other clerk', { isClient: true });
  const controller = boot('controller', {});
  const tell = (node: SimNode, command: string, to?: SimNode) => () => void world.call(node, command, [to?.id]);
  return {
    request: tell(clerk, 'ask', server),
    'controller’s request': tell(controller, 'ask', server),
    'second request': tell(other, 'ask', server),
    submit: tell(server, 'wait'),
    'new term': tell(server, 'role'),
    apply: tell(server, 'apply'),
    snapshot: tell(server, 'snapshot'),
    'peer’s apply': tell(peer, 'apply'),
    reply: tell(server, 'reply'),
    crash() {
      world.stop(server);
      world.boot(server);
    },
    retry: tell(clerk, 'send', peer),
    return: tell(clerk, 'return'),
    'next call': tell(clerk, 'wait'),
    'other call': tell(other, 'wait'),
    'its pause': () => pause.inject({ kind: 'pause', node: other.id, isPaused: true }, world),
    'a minute': () => world.sleep(60_000),
    'evidence at the server': () => evidence.push({ node: server.id, event: world.event, role: 'mistake', text: '' }),
  };
}

type Step = keyof ReturnType<typeof stepsIn>;

/** Plays steps a second apart, and then lets a minute pass. */
function isExplained(steps: readonly Step[]): Promise<boolean> {
  return simulate(
    async ({ world }) => {
      const waits = new IdleWaits(world);
      const evidence: Evidence[] = [];
      const actions = stepsIn(world, evidence);
      for (const step of [...steps, 'a minute'] as const) {
        await actions[step]();
        await world.sleep(1_000);
      }
      return waits.explain(evidence);
    },
    { programs: { puppet: PUPPET }, limits: { virtualMs: 600_000 } },
  );
}

test.each<[Step[], boolean]>([
  [['request', 'new term'], true],
  [['submit', 'new term'], true],
  [['request', 'apply', 'new term'], true],
  [['request', 'new term', 'peer’s apply', 'snapshot'], true],
  [['request', 'new term', 'second request'], true],
  [['request', 'new term', 'other call', 'its pause'], true],
  [['request', 'new term', 'a minute', 'a minute', 'other call'], true],
  [['controller’s request', 'new term', 'other call'], true],
  [['request', 'new term', 'retry', 'return', 'evidence at the server'], true],
  [['new term', 'request'], false],
  [['request', 'new term', 'apply'], false],
  [['request', 'new term', 'reply'], false],
  [['request', 'crash', 'new term'], false],
  [['request', 'new term', 'peer’s apply'], false],
  [['request', 'new term', 'retry'], false],
  [['request', 'new term', 'return'], false],
  [['request', 'new term', 'return', 'next call'], false],
  [['request', 'new term', 'other call'], false],
  [['submit', 'new term', 'other call'], false],
])('after %j, the lack of a next entry explains a hang: %s', async (steps, explains) => {
  expect(await isExplained(steps)).toBe(explains);
});
