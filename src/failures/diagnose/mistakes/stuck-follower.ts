import { showTimes } from '../../../base/show-number.ts';
import { nameOf } from '../../record/describe-step.ts';
import { type AnsweredCall, answeredCalls, groupOf, termAt } from '../../record/raft-calls.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import type { KeyEvent } from '../key-event.ts';
import { endOf, firstOf, grouped, type MistakeDetector, mistake, msBetween, seen } from './detector.ts';

/** Less often it is no pattern. */
const TIMES_MIN = 10;
/** A correct server acts on what it knows within this time. */
const PATIENCE_MS = 1_500;

/** The calls of each leader to each of its followers, where they go on until the end of the run. */
function lastSeries(run: RecordedRun): AnsweredCall[][] {
  const end = endOf(run);
  const calls = answeredCalls(run).filter(
    ({ kind, term, replyTerm, returned }) => kind !== 'vote' && returned !== undefined && !(replyTerm > term),
  );
  const isLeading = ({ from, term }: AnsweredCall) => run.changesOf(from).at(-1)?.term === term;
  return grouped(calls, ({ to, term }) => `${to} ${term}`).filter(
    (series) => isLeading(series[0]) && series.some(({ replied }) => replied >= end),
  );
}

/** A leader does not get its log to a follower that answers. */
export const stuckFollower: MistakeDetector = (run) =>
  firstOf(lastSeries(run), (series) => keepsRefusing(run, series) ?? onlyHeartbeats(run, series));

function keepsRefusing(run: RecordedRun, series: readonly AnsweredCall[]): KeyEvent[] | undefined {
  const since = series.slice(series.findLastIndex(({ kind, isAccepted }) => kind === 'append' && isAccepted) + 1);
  const refused = since.filter(({ kind, isAccepted }) => kind === 'append' && isAccepted === false);
  const last = refused.at(-1);
  if (last === undefined || refused.length < TIMES_MIN) return undefined;
  const indices = new Set(refused.map(({ index }) => index));
  if ([...indices].filter((index) => indices.has(index + 1)).length >= TIMES_MIN && last.index > 0) {
    const what = `backs up one entry per rejection by ${run.name(last.to)}, from index ${refused[0]?.index} to ${last.index}`;
    return [mistake(run, refused[0]?.returned ?? 0, what, 'go-back-fast')];
  }
  const same = refused.filter(({ index }) => index === last.index);
  const [first] = same;
  if (first === undefined || same.length < TIMES_MIN || msBetween(run, first.returned ?? 0, last.sent) < PATIENCE_MS)
    return undefined;
  const { index, logTerm, from, to, sent, replied, returned = 0 } = first;
  if (index > 0 && logTerm <= 0)
    return [
      mistake(
        run,
        sent,
        `sends prevLogTerm ${logTerm} for index ${index}, and is rejected ${showTimes(same.length)}`,
        'snapshot-term',
      ),
    ];
  const snapshot = since.find((call) => call.kind === 'snapshot' && call.index === index);
  if (snapshot !== undefined) {
    const what = `gets a snapshot up to index ${index}, and rejects the entries after it ${showTimes(same.length)}`;
    return [
      mistake(run, snapshot.arrived, what, run.appliedAt(to, last.replied) < index ? 'take-snapshot' : undefined),
    ];
  }
  // Where the logs agree, the refusal is the mistake.
  if (index <= run.appliedAt(to, replied) || series.some((call) => call.isAccepted && call.lastIndex >= index)) {
    return [
      mistake(
        run,
        replied,
        `rejects prevLogIndex ${index} ${showTimes(same.length)}, although its log has matched the leader’s up to there`,
      ),
    ];
  }
  return [
    seen(run, replied, `rejects ${nameOf(first)} from ${run.name(from)}: its log does not match at index ${index}`),
    mistake(
      run,
      returned,
      `is rejected, and sends ${run.name(to)} the same ${nameOf(first)} ${showTimes(same.length)}`,
      'go-back',
    ),
  ];
}

/** The calls at the end of a series for which something holds, if they are many and take long. */
function lasting(
  run: RecordedRun,
  series: readonly AnsweredCall[],
  holds: (call: AnsweredCall) => boolean,
): AnsweredCall | undefined {
  const calls = series.slice(series.findLastIndex((call) => !(call.isAccepted && holds(call))) + 1);
  const [first] = calls;
  return first && calls.length >= TIMES_MIN && msBetween(run, first.replied, calls.at(-1)?.sent) > PATIENCE_MS
    ? first
    : undefined;
}

function onlyHeartbeats(run: RecordedRun, series: readonly AnsweredCall[]): KeyEvent[] | undefined {
  const call = lasting(run, series, ({ entries, leaderCommit, index }) => entries.length === 0 && leaderCommit > index);
  if (call === undefined || run.appliedAt(call.to, Number.POSITIVE_INFINITY) >= call.leaderCommit) return undefined;
  const follower = run.name(call.to);
  return [
    mistake(
      run,
      call.sent,
      `sends ${follower} only heartbeats, although index ${call.index + 1} is committed and ${follower} lacks it`,
      'send-again',
    ),
  ];
}

/** A majority has an entry of the leader's term, and the leader does not commit it. */
export const neverCommits: MistakeDetector = (run) => {
  const waiting = lastSeries(run).flatMap((series) => {
    const committed = series.at(-1)?.leaderCommit ?? Number.NaN;
    return (
      lasting(run, series, (call) => call.lastIndex > committed && termAt(call, call.lastIndex) === call.term) ?? []
    );
  });
  return firstOf(
    grouped(waiting, ({ from }) => from),
    (calls) => {
      const [{ from, lastIndex, leaderCommit }] = calls;
      const { length } = groupOf(run, from);
      if ((calls.length + 1) * 2 <= length) return undefined;
      const what = `knows that ${calls.length + 1} of ${length} servers have index ${Math.min(lastIndex, ...calls.map((call) => call.lastIndex))}, and still sends leaderCommit ${leaderCommit}`;
      return [mistake(run, Math.max(...calls.map(({ returned = 0 }) => returned)), what, 'count-replicas')];
    },
  );
};

/** A follower has committed entries, and does not apply them. */
export const neverApplies: MistakeDetector = (run) => {
  // Under a service, a server also stops applying when the service takes nothing.
  const hasService = run.record.steps.every(({ call }) => call?.method !== 'start');
  const isNothingApplied = !hasService && run.record.steps.every(({ applies }) => applies === undefined);
  return firstOf(lastSeries(run), (series) => {
    const applied = run.appliedAt(series[0]!.to, Number.POSITIVE_INFINITY);
    const call = lasting(
      run,
      series,
      ({ from, sent, leaderCommit, lastIndex }) =>
        lastIndex >= leaderCommit &&
        leaderCommit > applied &&
        (isNothingApplied || run.appliedAt(from, sent) > applied),
    );
    if (call === undefined || !run.changesOf(call.to).at(-1)?.isUp) return undefined;
    const what = `learns that index ${call.leaderCommit} is committed, and applies nothing${applied === 0 ? '' : ` after index ${applied}`}`;
    return [mistake(run, call.replied, what, hasService ? undefined : 'apply')];
  });
};
