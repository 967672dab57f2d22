import { expect, test } from 'vitest';
import { FaultInjector } from '../../../src/harness/faults/injector.ts';
import { describeFault } from '../../../src/testkit/lab-test/observed-run/recorded-fault.ts';
import { Cluster } from '../../../src/testkit/servers/cluster.ts';
import { type Reply, simulate } from './small-world.ts';

const NUMBERS = [...Array(20).keys()];

test.for([
  ['an uneven latency', { kind: 'link-quality', from: [0], to: [1], change: { latencyMs: [1, 300] } }, undefined],
  ['a cut', { kind: 'cut', from: [0], to: [1], isCut: true }, { kind: 'cut', from: [0], to: [1], isCut: false }],
  ['a partition', { kind: 'partition', groups: [[0], [1]] }, { kind: 'partition', groups: [[0, 1]] }],
])('an ordered channel delivers all requests in order despite %s', async ([, fault, repair]) => {
  const seen = await simulate(async ({ world, boot, ask }) => {
    world.network.makeOrdered();
    const [a, b, faults] = [boot('a'), boot('b'), new FaultInjector(world)];
    for (const number of NUMBERS) {
      if (number === 5) faults.inject(fault);
      if (number === 15 && repair) faults.inject(repair);
      await ask(a, 'tell', b.id, 'echo', number);
      await world.sleep(number % 2);
    }
    await world.sleep(1000);
    return ask(b, 'seen');
  });
  expect(seen.map(([, number]) => number)).toEqual(NUMBERS);
});

test('a call on an ordered channel outlasts a partition', async () => {
  const reply = (await simulate(async ({ world, boot, ask }) => {
    world.network.makeOrdered();
    const [a, b, faults] = [boot('a'), boot('b'), new FaultInjector(world)];
    const answer = ask(a, 'call', b.id, 'late', 500);
    await world.sleep(10);
    faults.inject({ kind: 'partition', groups: [[0], [1]] });
    await world.sleep(2000);
    faults.inject({ kind: 'partition', groups: [[0, 1]] });
    return answer;
  })) as Reply;
  expect([reply.value, reply.atMs > 2000]).toEqual(['late', true]);
});

test('a message that is due at the end of a pause overtakes none that has waited', async () => {
  const seen = await simulate(async ({ world, boot, ask }) => {
    world.network.makeOrdered();
    const [a, b, faults] = [boot('a'), boot('b'), new FaultInjector(world)];
    await world.sleep(1);
    faults.inject({ kind: 'link-quality', from: [a.id], to: [b.id, boot('c').id], change: { latencyMs: [5, 5] } });
    faults.inject({ kind: 'pause', node: b.id, isPaused: true });
    await ask(a, 'tell', b.id, 'echo', 0);
    await world.sleep(10);
    // These two arrive at one instant, and the first ends the pause.
    await Promise.all([ask(a, 'tell', 2, 'echo', 'resume'), ask(a, 'tell', b.id, 'echo', 1)]);
    world.observers.add({
      onArrival: ({ to }) => void (to !== b && faults.inject({ kind: 'pause', node: b.id, isPaused: false })),
    });
    await world.sleep(10);
    return ask(b, 'seen');
  });
  expect(seen.map(([, number]) => number)).toEqual([0, 1]);
});

test.for([
  [false, 'drop all messages from a to b'],
  [true, 'delay all messages from a to b'],
])('with ordered channels %s, a cut reads “%s”', async ([isOrdered, text]) => {
  const told = await simulate(async ({ world, boot }) => {
    if (isOrdered) world.network.makeOrdered();
    const cluster = new Cluster(world);
    cluster.cut({ from: boot('a'), to: boot('b') });
    return cluster.faults.schedule.map(({ fault }) => describeFault(fault, world));
  });
  expect(told).toEqual([text]);
});
