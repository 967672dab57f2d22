import { expect, test } from 'vitest';
import { availabilityOf, relativeTo } from '../../../../src/lectures/compare/availability.ts';

const request = (dueAtMs, returnAtMs) => ({ dueAtMs, returnAtMs, outcome: { status: 'done' } });
const [answered, stuck, later] = [request(110, 120), request(130, 210), request(220, 230)];

test.each([
  ['a fixed rate throughout the fault', 10, 400, [answered, stuck], 0.5, null],
  ['a fixed rate that ends early', 10, 140, [answered, stuck], null, 'short-load'],
  ['a short load that gets no answer', 10, 140, [stuck], 0, null],
  ['a closed loop that ends early', undefined, 120, [answered], null, 'short-load'],
  ['a closed loop that ends early for all but one client', undefined, 210, [answered, stuck], null, 'short-load'],
  ['a closed loop that gets stuck', undefined, 230, [answered, stuck, later], null, 'closed-loop'],
  ['a closed loop that goes on', undefined, 230, [answered, later], 1, null],
])('the availability under %s', (_, ratePerS, loadMs, measured, availability, availabilityUnknown) => {
  const run = { startMs: 0, faultPeriodMs: [100, 200], setting: { loadMs }, measured };
  expect(availabilityOf(run, { ratePerS })).toEqual({ availability, availabilityUnknown });
});

test.each([
  [0.57, 0.57, 1],
  [0.25, 0.5, 0.5],
  [0.6, 0.5, 1],
  [0.5, null, 0.5],
  [0, 0, null],
])('a share of %s under a fault and of %s without it is an availability of %s', (struck, unharmed, availability) => {
  expect(relativeTo(struck, unharmed)).toBe(availability);
});
