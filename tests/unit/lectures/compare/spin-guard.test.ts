import { expect, test } from 'vitest';
import { SpinGuard } from '../../../../src/lectures/compare/spin-guard.ts';

/** Plays seconds with so many events and answers each, and returns the guard's first complaint. */
function play(phase: SpinGuard['phase'], seconds: number, { events = 0, answers = 0 }): string | null {
  const world = { nowMs: 0, event: 0 };
  const guard = new SpinGuard(world, { servers: 6, clients: 48 });
  guard.phase = phase;
  for (let second = 0; second < seconds; second++) {
    world.nowMs += 1_000;
    world.event += events;
    for (let answer = 0; answer < answers; answer++) guard.onAnswer();
    const diagnostic = guard.check();
    if (diagnostic !== null) return diagnostic;
  }
  return null;
}

test('much work for few answers is spinning', () => {
  expect(play('load', 40, { events: 100_000, answers: 5 })).toBe(
    '500,000 messages and timers in 5.0 s produced 25 answers',
  );
});

test('heartbeats, high load, a short burst, and retries during a fault are no spinning', () => {
  expect(play('load', 1_000, { events: 10_000 })).toBeNull();
  expect(play('load', 40, { events: 100_000, answers: 100 })).toBeNull();
  expect(play('load', 2, { events: 1_000_000 })).toBeNull();
  expect(play('fault', 40, { events: 1_000_000 })).toBeNull();
});

test('a set-up may take long only while it gets answers', () => {
  expect(play('set-up', 1_000, { events: 1_000, answers: 1 })).toBeNull();
  expect(play('set-up', 1_000, { events: 1_000 })).toContain('produced 0 answers');
});
