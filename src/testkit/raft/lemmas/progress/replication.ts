import { groupsOf } from '../../../../base/group-by.ts';
import type { KeyEvent } from '../../../../failures/obligations/key-event.ts';
import { asConsequence, cause, consequence, mistake, seen } from '../../../../failures/obligations/key-event.ts';
import { endOf, firstOf, msBetween, type Obligation, stepsOf } from '../../../../failures/obligations/obligation.ts';
import {
  type AnsweredCall,
  answeredCalls,
  entriesField,
  groupOf,
  understands,
} from '../../../../failures/record/raft-calls.ts';
import { stateAt } from '../../../../failures/record/saved-state.ts';
import type { Focus } from '../../../../failures/slice/focus.ts';
import {
  lastName,
  raftVariables,
  slotOf,
  snapshotsTakenIn,
  valueAt,
} from '../../../../failures/trail/raft-variables.ts';
import { lacksSnapshot } from '../../../../failures/waits/live-groups.ts';
import { showPath } from '../../../../harness/nodes/variables/value.ts';
import type { Action } from '../../../lab-test/actions/action.ts';
import type { RecordedRun } from '../../../lab-test/observed-run/recorded-run.ts';
import { termIn } from '../../messages/call.ts';
import { LOSSES } from '../safety/step-rules.ts';
import { modelOf, overcountedMatch, tell } from '../safety/suspicions.ts';

/** Less often it is no pattern. */
const TIMES_MIN = 10;
/** A correct server acts on what it knows within this time. */
const PATIENCE_MS = 1_500;

/** The answered calls of a leader to one follower, in the order of the replies. */
type Series = readonly AnsweredCall[];

/** An entry gets from the leader to a follower, is committed, and is applied. */
export const entriesProgress: Obligation = ({ run }) => {
  if (!understands(run, 'append')) return undefined;
  const end = endOf(run);
  const calls = answeredCalls(run).filter(
    ({ kind, from, term, replyTerm, returned }) =>
      kind !== 'vote' &&
      returned !== undefined &&
      !(replyTerm > term) &&
      run.changesOf(from).at(-1)?.role?.term === term,
  );
  const all = groupsOf(calls, ({ to, term }) => `${to} ${term}`).filter((series) =>
    series.some(({ replied }) => replied >= end),
  );
  return firstOf([isRefused, isNotSent, isNotCommitted, isNotApplied, isSentSingly], (stage) =>
    firstOf(all, (series) => stage(run, series, all)),
  );
};

function isRefused(run: RecordedRun, series: Series): KeyEvent[] | undefined {
  const since = series.slice(series.findLastIndex(({ kind, isAccepted }) => kind === 'append' && isAccepted) + 1);
  const refused = since.filter(({ kind, isAccepted }) => kind === 'append' && isAccepted === false);
  const last = refused.at(-1);
  if (last === undefined || refused.length < TIMES_MIN) return undefined;
  const indices = new Set(refused.map(({ index }) => index));
  if ([...indices].filter((index) => indices.has(index + 1)).length >= TIMES_MIN && last.index > 0) {
    const what: Action = {
      kind: 'backs-up-singly',
      follower: run.name(last.to),
      from: refused[0]!.index,
      to: last.index,
    };
    return [{ ...mistake(run, refused[0]?.returned ?? 0, what, 'raft.fast-backup'), ...setting(run, 'nextIndex') }];
  }
  const same = refused.filter(({ index }) => index === last.index);
  const first = same[0]!;
  if (!lasts(run, same)) return undefined;
  const { index, from, to, name, replied, returned = 0 } = first;
  const rejects: Action = {
    kind: 'rejects-often',
    count: same.length,
    rpc: name,
    field: first.names.index,
    index: index + first.zero,
  };
  const cause = causeOfRefusal(run, series, first);
  if (cause !== undefined) return [consequence(run, replied, rejects), ...cause];
  const isInvented = index === 0 && first.logTerm > 0 && series.some((call) => call.index === 0 && call.logTerm <= 0);
  if (isInvented) {
    const what: Action = { kind: 'invents-previous-entry', rpc: name, field: first.names.logTerm, term: first.logTerm };
    const wrong = {
      ...mistake(run, first.sent, what, 'raft.state-machine-safety/true-append-request'),
      field: first.names.logTerm ?? 'term',
    };
    return [consequence(run, replied, rejects), wrong];
  }
  const snapshot = series.find(
    (call) => call.kind === 'snapshot' && call.index === index && run.appliedAt(to, call.arrived - 1) < index,
  );
  if (snapshot !== undefined) {
    if (differ(snapshot.logTerm, first.logTerm)) return withoutBlame(run, first, snapshot, rejects);
    const rule = run.appliedAt(to, last.replied) < index ? 'raft.snapshot-transfer/take-snapshot' : undefined;
    const gets = mistake(run, snapshot.arrived, { kind: 'after-snapshot', index, next: rejects }, rule);
    return [rule === undefined ? gets : { ...gets, isUnchecked: true }];
  }
  if (index <= run.appliedAt(to, replied) || series.some((call) => call.isAccepted && call.lastIndex >= index)) {
    const source = sourceOfEntry(run, first);
    // A rejection is wrong only if the follower has the very entry that the request asks for.
    if (index > 0 && (source === undefined || termIn(source, index) !== first.logTerm))
      return withoutBlame(run, first, source, rejects);
    const what: Action = { kind: 'despite-match', action: rejects };
    return [{ ...mistake(run, replied, what), isUnchecked: true }];
  }
  const overcounted = overcountedMatch(run, from, last.sent, index, [to]);
  if (overcounted !== undefined) return [consequence(run, replied, rejects), overcounted];
  if (lacksSnapshot(run, since)) {
    const what: Action = { kind: 'sends-no-snapshot', follower: run.name(to), rpc: name };
    return [
      consequence(run, replied, rejects),
      { ...mistake(run, returned, what, 'raft.snapshot-transfer'), isOmission: true },
    ];
  }
  const again: Action = { kind: 'repeats-rejected-rpc', follower: run.name(to), rpc: name, times: same.length };
  const rejection = seen(run, replied, { kind: 'rejects-at-index', rpc: name, leader: run.name(from), index });
  return [
    { ...rejection, ...conflictHint(run, first) },
    { ...mistake(run, returned, again, 'raft.followers-catch-up/go-back'), ...setting(run, 'nextIndex') },
  ];
}

/** The number in a rejection that may have sent the leader to the same index again. */
function conflictHint(run: RecordedRun, { value, names, index, zero }: AnsweredCall): Partial<KeyEvent> {
  const hints = Object.entries(run.value(value) ?? {}).filter(([name]) => name !== names.replyTerm);
  const [field] = [1, 0].flatMap((more) => hints.find(([, hint]) => hint === index + zero + more) ?? []);
  return typeof field === 'string' ? { field, isCause: true } : {};
}

/** The statement that sets a variable of Figure 2, even to the value that it had, or else the check that keeps it from running. */
function setting(run: RecordedRun, name: 'nextIndex' | 'matchIndex' | 'commitIndex'): Focus {
  const path = raftVariables(run)[name];
  return path === undefined ? { isUnchecked: true } : { variable: path };
}

/** False if one of the terms is unknown. */
function differ(term: number, other: number): boolean {
  return Math.abs(term - other) > 0;
}

/** The last call that shows a follower's entry at the index that it refuses: one that it took, or sent as a leader. */
function sourceOfEntry(run: RecordedRun, { to, index, arrived }: AnsweredCall): AnsweredCall | undefined {
  const calls = answeredCalls(run).filter((call) => {
    const carries = call.kind === 'append' && call.index < index && index <= call.lastIndex;
    if (call.from === to) return carries;
    if (call.to !== to || call.replyTerm > call.term) return false;
    if (call.kind === 'snapshot') return call.index === index && run.appliedAt(to, call.arrived - 1) < index;
    return carries && call.isAccepted === true;
  });
  const eventOf = (call: AnsweredCall) => (call.from === to ? call.sent : call.replied);
  return calls.sort((a, b) => eventOf(a) - eventOf(b)).findLast((call) => eventOf(call) < arrived);
}

/** A refusal that may be right, with the two terms that disagree. Only a sender that was not elected is accused. */
function withoutBlame(
  run: RecordedRun,
  refused: AnsweredCall,
  source: AnsweredCall | undefined,
  rejects: Action,
): KeyEvent[] {
  const { from, to, index, logTerm, replied } = refused;
  if (source === undefined || !differ(termIn(source, index), logTerm)) return [consequence(run, replied, rejects)];
  const entry = { index, term: termIn(source, index) };
  const has =
    source.from === to
      ? seen(run, source.sent, { kind: 'sends-entry', ...entry })
      : seen(run, source.replied, { kind: 'gets-entry', ...entry, leader: run.name(source.from) });
  const { kind, name, names, sent } = source;
  const field = kind === 'snapshot' ? names.logTerm : undefined;
  const sending =
    field === undefined ? [] : [cause(run, sent, { kind: 'sends-snapshot-end', rpc: name, ...entry }, { field })];
  const unelected = modelOf(run, from)?.suspicions.findLast(
    ({ rule, node, term, event }) =>
      rule === 'raft.only-leaders-send-entries' && node === source.from && term === source.term && event <= source.sent,
  );
  const refusal = consequence(run, replied, {
    kind: 'over-other-term',
    action: rejects,
    leader: run.name(from),
    term: logTerm,
  });
  return unelected ? [...tell(run, unelected), asConsequence(has), refusal] : [...sending, has, refusal];
}

/** The wrong step behind a refusal: the request is false, the follower has lost the entry, or the leader has skipped it. */
function causeOfRefusal(run: RecordedRun, series: Series, refused: AnsweredCall): KeyEvent[] | undefined {
  const { from, to, index, sent } = refused;
  const { suspicions = [] } = modelOf(run, from) ?? {};
  const wrong = suspicions.find(({ node, event, rule, field, indices: [first, last] = [0, 0] }) =>
    node === from
      ? event === sent && field !== undefined
      : node === to && LOSSES.includes(rule) && event > series[0]!.arrived && first <= index && index <= last,
  );
  if (wrong !== undefined) return tell(run, wrong);
  const accepted = series.filter((call) => call.isAccepted !== false && call.lastIndex > 0);
  if (accepted.some(({ lastIndex }) => lastIndex >= index)) return undefined;
  // A call may rightly have an earlier snapshot, if it was prepared before the log was trimmed.
  const short = accepted.find(
    (call) => call.kind === 'snapshot' && hadSnapshot(run, call, index) && !hadSnapshot(run, call, call.lastIndex),
  );
  if (short !== undefined) {
    const field = short.names.index;
    const sends: Action = { kind: 'sends-earlier-snapshot', rpc: short.name, sent: short.lastIndex, own: index };
    return [cause(run, short.sent, sends, field === undefined ? {} : { field })];
  }
  const overcounted = overcountedMatch(run, from, sent, index, [to]);
  if (overcounted !== undefined) return [overcounted];
  const success = accepted.findLast(({ returned = 0 }) => returned <= sent);
  if (success?.returned === undefined) return undefined;
  // A leader may ask about the start of its log, whatever its nextIndex is.
  const { nextIndex } = raftVariables(run);
  const next = Number(valueAt(run, from, sent, nextIndex && [...nextIndex, slotOf(run, refused)])?.text);
  if (Number.isNaN(next) ? lacksSnapshot(run, [refused]) : next <= success.lastIndex + refused.zero + 1)
    return undefined;
  const what: Action = { kind: 'skips-entries', follower: run.name(to), matched: success.lastIndex, index };
  const rule =
    success.kind === 'snapshot'
      ? 'raft.commit-needs-a-majority/match-snapshot'
      : 'raft.commit-needs-a-majority/match-sent';
  return [{ ...mistake(run, success.returned, what, rule), ...setting(run, 'nextIndex') }];
}

/** Tells whether the sender of a call had taken or installed a snapshot up to an index in an earlier step. */
function hadSnapshot(run: RecordedRun, { from, sent }: AnsweredCall, index: number): boolean {
  return stepsOf(run, from).some(
    (step) =>
      step.event < sent &&
      [...snapshotsTakenIn(run, step), ...(step.installs ?? [])].some((each) => each.index === index),
  );
}

function isNotSent(run: RecordedRun, series: Series): KeyEvent[] | undefined {
  const call = lasting(run, series, ({ entries, leaderCommit, index }) => entries.length === 0 && leaderCommit > index);
  if (call === undefined) return undefined;
  const applied = run.appliedAt(call.to, Number.POSITIVE_INFINITY);
  if (applied >= call.leaderCommit) return undefined;
  const follower = run.name(call.to);
  const success = series.find(({ isAccepted, lastIndex }) => isAccepted && lastIndex > call.index);
  if (success?.returned !== undefined) {
    const stays: Action = {
      kind: 'stays-at-index',
      follower,
      matched: success.lastIndex,
      field: call.names.index,
      index: call.index + call.zero,
    };
    return [
      {
        ...mistake(run, success.returned, stays, 'raft.commit-needs-a-majority/match-sent'),
        ...setting(run, 'nextIndex'),
      },
    ];
  }
  // A heartbeat need not say how far the follower is: some have 0 as their previous index.
  const due = Math.max(call.index, applied) + 1;
  const what: Action = { kind: 'sends-only-heartbeats', follower, index: due };
  return [{ ...mistake(run, call.sent, what, 'raft.followers-catch-up/send-again'), isOmission: true }];
}

function isNotCommitted(run: RecordedRun, [own]: Series, all: readonly Series[]): KeyEvent[] | undefined {
  const calls = all.flatMap((series) => {
    const committed = series.at(-1)?.leaderCommit ?? Number.NaN;
    const isDue = (call: AnsweredCall) => call.lastIndex > committed && termIn(call, call.lastIndex) === call.term;
    return (series[0]?.from === own?.from && lasting(run, series, isDue)) || [];
  });
  const [first] = calls;
  const size = groupOf(run, first?.from ?? -1).length;
  if (first === undefined || (calls.length + 1) * 2 <= size) return undefined;
  const uncounted = firstOf(calls, (call) => uncountedSuccess(run, call));
  if (uncounted !== undefined) return [uncounted];
  const index = Math.min(...calls.map(({ lastIndex }) => lastIndex));
  const what: Action = {
    kind: 'does-not-commit',
    holders: calls.length + 1,
    size,
    index,
    field: first.names.commit,
    sent: first.leaderCommit,
  };
  const event = Math.max(...calls.map(({ returned = 0 }) => returned));
  return [{ ...mistake(run, event, what, 'raft.commit-needs-a-majority'), ...setting(run, 'commitIndex') }];
}

/** A success that the leader's matchIndex does not show until the end of the run. */
function uncountedSuccess(run: RecordedRun, call: AnsweredCall): KeyEvent | undefined {
  const { from, to, lastIndex, zero, returned = 0 } = call;
  const { matchIndex } = raftVariables(run);
  const path = matchIndex && [...matchIndex, slotOf(run, call)];
  const [then, last] = [returned, Number.POSITIVE_INFINITY].map((at) => Number(valueAt(run, from, at, path)?.text));
  if (path === undefined || !(Number(last) < lastIndex + zero)) return undefined;
  const what: Action = {
    kind: 'leaves-match-index',
    follower: run.name(to),
    matched: lastIndex,
    variable: showPath(path.slice(-2)),
    value: Number(then),
  };
  return { ...mistake(run, returned, what, 'raft.commit-needs-a-majority/match-sent'), ...setting(run, 'matchIndex') };
}

function isNotApplied(run: RecordedRun, series: Series): KeyEvent[] | undefined {
  // Under a service, a server also stops applying when the service takes nothing.
  const hasService = run.record.steps.every(({ call }) => call?.method !== 'start');
  const isNothingApplied = !hasService && run.record.steps.every(({ applies }) => applies === undefined);
  const applied = run.appliedAt(series[0]!.to, Number.POSITIVE_INFINITY);
  // A restart makes a server forget what is committed, and what it has applied.
  const restart = stepsOf(run, series[0]!.to, 0).findLast(({ isRestart }) => isRestart)?.event ?? 0;
  const call = lasting(
    run,
    series,
    ({ from, sent, replied, leaderCommit, lastIndex }) =>
      replied > restart &&
      lastIndex >= leaderCommit &&
      leaderCommit > applied &&
      (isNothingApplied || run.appliedAt(from, sent) > applied),
  );
  if (call === undefined || !run.changesOf(call.to).at(-1)?.isUp) return undefined;
  const unchecked = modelOf(run, call.to)?.suspicions.find(
    ({ event, rule }) => event === call.replied && rule === 'raft.state-machine-safety/match-previous',
  );
  if (unchecked !== undefined) return tell(run, unchecked);
  const { commitIndex } = raftVariables(run);
  const kept = Number(valueAt(run, call.to, Number.POSITIVE_INFINITY, commitIndex)?.text);
  if (commitIndex !== undefined && kept < call.leaderCommit + call.names.commitZero) {
    const then = valueAt(run, call.to, call.replied, commitIndex)?.text;
    const leaves: Action = {
      kind: 'leaves-commit-index',
      committed: call.leaderCommit,
      variable: lastName(commitIndex),
      value: then,
    };
    return [{ ...mistake(run, call.replied, leaves, 'raft.followers-catch-up/apply'), ...setting(run, 'commitIndex') }];
  }
  const later = stepsOf(run, call.to, call.replied).filter(({ applies }) => applies !== undefined);
  const last = later.at(-1);
  if (last !== undefined && later.length >= TIMES_MIN && msBetween(run, last.event) < PATIENCE_MS) {
    const what: Action = {
      kind: 'applies-late',
      index: applied,
      afterMs: msBetween(run, call.replied),
      committed: call.leaderCommit,
    };
    return [{ ...mistake(run, last.event, what, 'raft.servers-keep-up'), effect: 'sleep' }];
  }
  const what: Action = { kind: 'applies-nothing', committed: call.leaderCommit, applied };
  const rule = hasService ? undefined : Number.isNaN(kept) ? 'raft.followers-catch-up/apply' : 'raft.servers-keep-up';
  return [{ ...mistake(run, call.replied, what, rule), isOmission: true }];
}

function isSentSingly(run: RecordedRun, series: Series): KeyEvent[] | undefined {
  const carrying = series.filter(({ entries, isAccepted }) => entries.length > 0 && isAccepted);
  const last = carrying.at(-1);
  if (last === undefined || carrying.length < TIMES_MIN || carrying.some(({ entries }) => entries.length > 1))
    return undefined;
  const lacking = (stateAt(run, last.from, last.sent).log.at(-1)?.index ?? 0) - last.index;
  if (!(lacking >= TIMES_MIN)) return undefined;
  const what: Action = { kind: 'sends-entries-singly', follower: run.name(last.to), rpc: last.name, lacking };
  return [{ ...mistake(run, last.sent, what, 'raft.followers-catch-up/send-all'), field: entriesField(last) }];
}

/** The first of the accepted calls at the end of a series for which something holds, if that lasts. */
function lasting(run: RecordedRun, series: Series, holds: (call: AnsweredCall) => boolean): AnsweredCall | undefined {
  const calls = series.slice(series.findLastIndex((call) => !(call.isAccepted && holds(call))) + 1);
  return lasts(run, calls) ? calls[0] : undefined;
}

function lasts(run: RecordedRun, calls: Series): boolean {
  return calls.length >= TIMES_MIN && msBetween(run, calls[0]!.replied, calls.at(-1)?.sent) > PATIENCE_MS;
}
