import { DateTime } from 'luxon';
import type { LatePolicy } from '../record/grade-spec.ts';
import type { Extension } from '../record/journal-record.ts';
import type { LateDecision } from './class-document.ts';

const HOUR_MS = 3_600_000;

/**
 * Applies the course's late policy to a submission. Late days are used first. Each further day that has begun costs its
 * share of the points. The decision depends only on the submission's time, never on the time of grading.
 *
 * @param submittedAtMs Unix time.
 */
export function decideLateness(policy: LatePolicy, submittedAtMs: number, extension: Extension | null): LateDecision {
  const deadlineMs = deadlineOf(policy, extension);
  const lateByMs = Math.max(0, submittedAtMs - deadlineMs);
  const daysLate =
    lateByMs <= policy.graceMinutes * 60_000
      ? 0
      : Math.ceil(inZone(policy, submittedAtMs).diff(inZone(policy, deadlineMs), 'days').days);
  const budget = Math.max(0, policy.lateDays - (extension?.lateDaysUsed ?? 0));
  const lateDaysUsed = Math.min(daysLate, budget);
  const lateDaysLeft = budget - lateDaysUsed;
  const daysBeyond = daysLate - lateDaysUsed;
  const isTooLate = policy.maxDays !== undefined && daysLate > policy.maxDays;
  const factor = isTooLate ? 0 : Math.max(0, round(1 - daysBeyond * policy.penaltyPerDay));
  const isExtended = (extension?.deadlineMs ?? extension?.days) !== undefined;
  const deadline = `the deadline, ${deadlineText(policy, deadlineMs)}${isExtended ? ' (extended)' : ''}`;
  if (daysLate === 0) {
    const when = lateByMs === 0 ? `before ${deadline}` : `within ${policy.graceMinutes} minutes after ${deadline}`;
    return { lateByMs, lateDaysUsed, lateDaysLeft, factor, explanation: `on time: submitted ${when}` };
  }
  const penalty =
    daysBeyond === 0
      ? 'no penalty'
      : `${days(daysBeyond, lateDaysUsed > 0 ? 'further ' : '')} at ${percent(policy.penaltyPerDay)} each: ${percent(factor)} of the points count`;
  const sentences = [
    `${days(daysLate)} late (partial days count): submitted after ${deadline}`,
    ...(lateDaysUsed === 0 ? [] : [`${days(lateDaysUsed, 'late ')} used, ${lateDaysLeft} left`]),
    isTooLate ? `work that is more than ${days(policy.maxDays ?? 0)} late gets no points` : penalty,
  ];
  return { lateByMs, lateDaysUsed, lateDaysLeft, factor, explanation: sentences.join('; ') };
}

/** A question if the policy has no time zone, and summer time in a zone with the deadline's offset would change the decision. */
export function summerTimeReviewItem(
  policy: LatePolicy,
  submittedAtMs: number,
  extension: Extension | null,
): string | undefined {
  if (policy.timeZone !== undefined || policy.deadline.endsWith('Z')) return undefined;
  const cost = (timeZone: string | undefined, shiftMs = 0) => {
    const { factor, lateDaysUsed } = decideLateness({ ...policy, timeZone }, submittedAtMs + shiftMs, extension);
    return `${factor} ${lateDaysUsed}`;
  };
  const deadline = DateTime.fromISO(policy.deadline, { setZone: true });
  if (submittedAtMs < deadline.toMillis() + 2 * HOUR_MS || cost(undefined, -HOUR_MS) === cost(undefined, HOUR_MS))
    return undefined;
  const plain = cost(undefined);
  const matters = Intl.supportedValuesOf('timeZone').some(
    (zone) => deadline.setZone(zone).offset === deadline.offset && cost(zone) !== plain,
  );
  return matters
    ? 'the score depends on whether the clocks were changed after the deadline: set grade.latePolicy.timeZone'
    : undefined;
}

/** Days are those of the calendar: the one on which summer time ends has 25 hours. */
function inZone({ timeZone = 'utc' }: LatePolicy, ms: number): DateTime {
  return DateTime.fromMillis(ms, { zone: timeZone });
}

/** The student's deadline in Unix time. */
export function deadlineOf(policy: LatePolicy, extension: Extension | null): number {
  return (
    extension?.deadlineMs ??
    inZone(policy, Date.parse(policy.deadline))
      .plus({ days: extension?.days ?? 0 })
      .toMillis()
  );
}

/** In the time zone of the class, or else with the offset that the staff have written. */
function deadlineText({ timeZone, deadline }: LatePolicy, ms: number): string {
  const time = DateTime.fromMillis(ms, { zone: timeZone ?? DateTime.fromISO(deadline, { setZone: true }).zone });
  const clock = time.toISOTime({ includeOffset: false, suppressSeconds: true, suppressMilliseconds: true });
  return `${time.toISODate()} ${clock} ${time.zoneName}`;
}

function days(count: number, kind = ''): string {
  return `${count} ${kind}${count === 1 ? 'day' : 'days'}`;
}

function percent(share: number): string {
  return `${round(share * 100)} %`;
}

function round(value: number): number {
  return Math.round(value * 10_000) / 10_000;
}
