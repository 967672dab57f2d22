import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decideLateness } from '../../../../src/class/grades/judge-lateness.ts';
import type { LatePolicy } from '../../../../src/class/record/grade-spec.ts';
import { checkProperty } from '../../../property.ts';

const POLICY: LatePolicy = {
  deadline: '2026-10-01T23:59:00-04:00',
  graceMinutes: 15,
  lateDays: 3,
  penaltyPerDay: 0.1,
  maxDays: 6,
};
const DEADLINE_MS = Date.parse(POLICY.deadline);
const HOUR_MS = 3_600_000;

function after(hours: number, extension: Parameters<typeof decideLateness>[2] = null) {
  const { factor, explanation } = decideLateness(POLICY, DEADLINE_MS + hours * HOUR_MS, extension);
  return `${factor}: ${explanation}`;
}

describe('a late policy', () => {
  it.each([
    ['America/New_York', '2026-10-01T23:59:00-04:00', 0, '2026-10-01 23:59 America/New_York'],
    ['America/New_York', '2026-10-31T23:59:00-04:00', 2, '2026-11-02 23:59 America/New_York (extended)'],
    ['Asia/Shanghai', '2026-10-01T15:59:59Z', 0, '2026-10-01 23:59:59 Asia/Shanghai'],
    [undefined, '2026-10-01T23:59:00+05:30', 0, '2026-10-01 23:59 UTC+5:30'],
    [undefined, '2026-10-01T23:59:00Z', 0, '2026-10-01 23:59 UTC'],
  ])('with the time zone %s, shows the deadline %s plus %i days as %s', (timeZone, deadline, days, shown) => {
    const { explanation } = decideLateness({ ...POLICY, timeZone, deadline }, 0, days === 0 ? null : { days });
    expect(explanation).toBe(`on time: submitted before the deadline, ${shown}`);
  });

  it('says what it did, in words', () => {
    expect([after(-1), after(0.1), after(1), after(50), after(75), after(143), after(145)]).toMatchInlineSnapshot(`
      [
        "1: on time: submitted before the deadline, 2026-10-01 23:59 UTC-4",
        "1: on time: submitted within 15 minutes after the deadline, 2026-10-01 23:59 UTC-4",
        "1: 1 day late (partial days count): submitted after the deadline, 2026-10-01 23:59 UTC-4; 1 late day used, 2 left; no penalty",
        "1: 3 days late (partial days count): submitted after the deadline, 2026-10-01 23:59 UTC-4; 3 late days used, 0 left; no penalty",
        "0.9: 4 days late (partial days count): submitted after the deadline, 2026-10-01 23:59 UTC-4; 3 late days used, 0 left; 1 further day at 10 % each: 90 % of the points count",
        "0.7: 6 days late (partial days count): submitted after the deadline, 2026-10-01 23:59 UTC-4; 3 late days used, 0 left; 3 further days at 10 % each: 70 % of the points count",
        "0: 7 days late (partial days count): submitted after the deadline, 2026-10-01 23:59 UTC-4; 3 late days used, 0 left; work that is more than 6 days late gets no points",
      ]
    `);
  });

  it('has sharp edges: the end of the grace time is in time, and the end of a day belongs to that day', () => {
    const moments = [POLICY.graceMinutes / 60, 24, 6 * 24].flatMap((hours) => [hours, hours + 1 / 3_600]);
    expect(moments.map((hours) => after(hours).replace(/ after.*/, ''))).toEqual([
      '1: on time: submitted within 15 minutes',
      '1: 1 day late (partial days count): submitted',
      '1: 1 day late (partial days count): submitted',
      '1: 2 days late (partial days count): submitted',
      '0.7: 6 days late (partial days count): submitted',
      '0: 7 days late (partial days count): submitted',
    ]);
  });

  it('extends a deadline by parts of a day, too', () => {
    expect(
      [after(12, { days: 0.5 }), after(13, { days: 0.5 })].map((text) => text.replace(/(time|late).*/, '$1')),
    ).toEqual(['1: on time', '1: 1 day late']);
  });

  it('counts an extension, and what earlier assignments have used up', () => {
    expect([
      after(40, { days: 2 }),
      after(40, { deadlineMs: DEADLINE_MS + 30 * HOUR_MS }),
      after(40, { lateDaysUsed: 2 }),
      after(40, { lateDaysUsed: 9 }),
    ]).toMatchInlineSnapshot(`
      [
        "1: on time: submitted before the deadline, 2026-10-03 23:59 UTC-4 (extended)",
        "1: 1 day late (partial days count): submitted after the deadline, 2026-10-03 05:59 UTC-4 (extended); 1 late day used, 2 left; no penalty",
        "0.9: 2 days late (partial days count): submitted after the deadline, 2026-10-01 23:59 UTC-4; 1 late day used, 0 left; 1 further day at 10 % each: 90 % of the points count",
        "0.8: 2 days late (partial days count): submitted after the deadline, 2026-10-01 23:59 UTC-4; 2 days at 10 % each: 80 % of the points count",
      ]
    `);
  });
});

const extension = fc.option(
  fc.record({ days: fc.double({ min: 0, max: 20, noNaN: true }), lateDaysUsed: fc.integer({ min: 0, max: 9 }) }),
);

checkProperty(
  'later is never better',
  fc.property(
    fc.double({ min: -100, max: 500, noNaN: true }),
    fc.double({ min: 0, max: 100, noNaN: true }),
    extension,
    (hours, more, extension) => {
      const [early, late] = [hours, hours + more].map((each) =>
        decideLateness(POLICY, DEADLINE_MS + each * HOUR_MS, extension),
      );
      expect(late?.factor).toBeLessThanOrEqual(early?.factor ?? 0);
      expect(late?.lateDaysLeft).toBeLessThanOrEqual(early?.lateDaysLeft ?? 0);
    },
  ),
);

checkProperty(
  'an extension is never worse than none',
  fc.property(
    fc.double({ min: -100, max: 500, noNaN: true }),
    fc.double({ min: 0, max: 20, noNaN: true }),
    (hours, days) => {
      const at = DEADLINE_MS + hours * HOUR_MS;
      const { factor } = decideLateness(POLICY, at, { days });
      expect(factor).toBeGreaterThanOrEqual(decideLateness(POLICY, at, null).factor);
    },
  ),
);
