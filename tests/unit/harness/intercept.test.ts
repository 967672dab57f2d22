import { expect, test } from 'vitest';
import { FaultInjector } from '../../../src/harness/faults/injector.ts';
import { simulate } from './small-world.ts';

/** Runs a driver with a rule for the RPCs from `a` to `b`. */
function withRule(rule, driver) {
  return simulate(async ({ world, boot, ask }) => {
    const [a, b] = [boot('a'), boot('b')];
    const faults = new FaultInjector(world);
    await world.sleep(0);
    faults.inject({ kind: 'intercept', callers: [0], callees: [1], count: 1, ...rule });
    await driver({
      world,
      call: (method, text) => ask(a, 'call', 1, method, text),
      seen: async () => (await ask(b, 'seen')).map(([, text]) => text),
      release: (to) => faults.inject({ kind: 'release', ...(to && { to }) }),
    });
  });
}

test('a rule without a method drops the first request of each method', () =>
  withRule({ action: 'drop', direction: 'request' }, async ({ call, seen }) => {
    for (const text of ['1', '2']) await call('echo', text);
    for (const text of ['3', '4']) await call('persist', text);
    expect(await seen()).toEqual(['2', '4']);
  }));

test('a request whose reply is dropped has been handled, and other methods are spared', () =>
  withRule({ action: 'drop', direction: 'reply', method: 'persist' }, async ({ call, seen }) => {
    expect([(await call('echo', '1')).value, (await call('persist', '2')).value]).toEqual(['1', 'failed']);
    expect(await seen()).toEqual(['1', '2']);
  }));

test('a delayed request is overtaken, and arrives when the messages to its receiver are released', () =>
  withRule({ action: 'delay', direction: 'request' }, async ({ world, call, seen, release }) => {
    const late = call('echo', '1');
    await call('echo', '2');
    release([0]);
    await world.sleep(5_000);
    expect(await seen()).toEqual(['2']);
    release([1]);
    expect((await late).value).toBe('1');
  }));

test('a delayed reply arrives after its release', () =>
  withRule({ action: 'delay', direction: 'reply' }, async ({ world, call, release }) => {
    const late = call('echo', '1');
    await world.sleep(500);
    release();
    const { value, atMs } = await late;
    expect([value, atMs > 500]).toEqual(['1', true]);
  }));

test('the copy of a request arrives at its release, which ends the rule', () =>
  withRule({ action: 'duplicate', direction: 'request', count: 9 }, async ({ world, call, seen, release }) => {
    await call('echo', '1');
    release();
    await world.sleep(10);
    await call('echo', '2');
    release();
    await world.sleep(10);
    expect(await seen()).toEqual(['1', '1', '2']);
  }));
