import { expect, test } from 'vitest';
import { ObserverList } from '../../../src/harness/observer.ts';
import { IdleWaits } from '../../../src/testkit/lab-test/idle-waits.ts';

/** Plays steps at a group of two servers, a second apart, and then lets a minute pass. */
function isExplained(steps: string): boolean {
  const [server, peer] = [0, 1].map((id) => ({ id, isAlive: true, spec: { options: { servers: [0, 1] } } }));
  const [clerk, other] = [2, 3].map((id) => ({ id, isAlive: true, spec: { isClient: true } }));
  const controller = { id: 4, isAlive: true, spec: { options: {} } };
  const observers = new ObserverList();
  const world = { nowMs: 0, pendingCalls: [], observers, network: { interceptor: { receivers: [] } } };
  const waits = new IdleWaits(world);
  const evidence = [];
  let request: object = {};
  const call = (node) => world.pendingCalls.push({ node, sinceMs: world.nowMs });
  const ask = (from) => {
    call(from);
    request = { from, to: server, method: 'Put', args: '1', deliveredAtMs: world.nowMs };
    observers.onArrival(request);
  };
  const actions = {
    request: () => ask(clerk),
    'controller’s request': () => ask(controller),
    'second request': () => ask(other),
    submit: () => call(server),
    'new term': () => observers.onRole(server),
    apply: () => observers.onApply(server, 1),
    snapshot: () => observers.onApplySnapshot(server, 1),
    'peer’s apply': () => observers.onApply(peer, 1),
    reply: () => observers.onReply(request),
    crash: () => observers.onStop(server),
    retry: () => observers.onSend({ ...request, to: peer }),
    return: () => world.pendingCalls.shift(),
    'next call': () => call(clerk),
    'other call': () => call(other),
    'its pause': () => Object.assign(other, { deferred: [] }),
    'a minute': () => Object.assign(world, { nowMs: world.nowMs + 60_000 }),
    'evidence at the server': () => evidence.push({ node: server.id }),
  };
  for (const step of [...steps.split(', '), 'a minute']) {
    actions[step]();
    world.nowMs += 1_000;
  }
  return waits.explain(evidence);
}

test.each([
  ['request, new term', true],
  ['submit, new term', true],
  ['request, apply, new term', true],
  ['request, new term, peer’s apply, snapshot', true],
  ['request, new term, second request', true],
  ['request, new term, other call, its pause', true],
  ['request, new term, a minute, a minute, other call', true],
  ['controller’s request, new term, other call', true],
  ['request, new term, retry, return, evidence at the server', true],
  ['new term, request', false],
  ['request, new term, apply', false],
  ['request, new term, reply', false],
  ['request, crash, new term', false],
  ['request, new term, peer’s apply', false],
  ['request, new term, retry', false],
  ['request, new term, return', false],
  ['request, new term, return, next call', false],
  ['request, new term, other call', false],
  ['submit, new term, other call', false],
])('after %s, the lack of a next entry explains a hang: %s', (steps, explains) => {
  expect(isExplained(steps)).toBe(explains);
});
