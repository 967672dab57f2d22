import { groupsOf, uniqueBy } from '../../../../base/group-by.ts';
import type { KeyEvent } from '../../../../failures/obligations/key-event.ts';
import { asCause, cause, mistake, seen } from '../../../../failures/obligations/key-event.ts';
import { endOf, firstOf, msBetween, type Obligation } from '../../../../failures/obligations/obligation.ts';
import { nameOf, shorten } from '../../../../failures/record/describe-step.ts';
import { answeredCalls, candidaciesIn, type RaftCall, raftCalls } from '../../../../failures/record/raft-calls.ts';
import { raftVariables } from '../../../../failures/trail/raft-variables.ts';
import { liveGroups } from '../../../../failures/waits/live-groups.ts';
import type { Action } from '../../../lab-test/actions/action.ts';
import { isSeenLeader, type RecordedRun } from '../../../lab-test/observed-run/recorded-run.ts';
import { modelOf, tell } from '../safety/suspicions.ts';

/** Less often it may be chance. */
const TIMES_MIN = 3;
/** No election timeout is shorter. */
const TIMEOUT_MS_MIN = 100;

/** A server sends no RPC to itself. */
export const skipsItself: Obligation = ({ run }) =>
  firstOf(run.record.messages, (message) => {
    const { from, to, arrived } = message;
    if (from !== to || arrived === undefined) return undefined;
    if (!run.knownRoleAt(to, arrived - 1).isLeader || run.knownRoleAt(to, arrived).isLeader) return undefined;
    const receives = mistake(
      run,
      arrived,
      { kind: 'receives-own-rpc', rpc: nameOf(message) },
      'raft.leader-election/skip-self',
    );
    return [
      cause(run, message.sent, { kind: 'sends-to-itself', rpc: nameOf(message) }, { effect: 'send' }),
      { ...receives, isOmission: true },
    ];
  });

/** A leader that reaches a majority starts no election. */
export const leaderStays: Obligation = ({ run }) => {
  const own = candidaciesIn(raftCalls(run)).filter(([{ from, sent }]) => {
    const { role, isCutOff } = run.statusAt(from, sent - 1);
    return isSeenLeader(role) && !isCutOff && run.step(sent)?.told === 'timer' && !run.knownRoleAt(from, sent).isLeader;
  });
  const sent = own.at(-1)?.[0].sent;
  if (sent === undefined || (own.length < TIMES_MIN && run.record.faults.length > 0)) return undefined;
  return [
    { ...mistake(run, sent, { kind: 'starts-election-as-leader' }, 'raft.term-stability/stay-leader'), effect: 'send' },
  ];
};

/** A server that hears of a higher term in a reply sends no more RPCs with a lower one. */
export const adoptsTermOfReply: Obligation = ({ run }) => {
  const end = endOf(run);
  const unheeded = answeredCalls(run).filter(
    ({ from, term, replyTerm, returned = 0 }) =>
      returned >= end && replyTerm > term && run.knownRoleAt(from, returned).term === term,
  );
  return firstOf(
    uniqueBy(unheeded, ({ from }) => from),
    ({ from, to, term, replyTerm, returned = 0 }) => {
      const later = raftCalls(run).filter(
        (call) => call.from === from && call.term < replyTerm && msBetween(run, returned, call.sent) > TIMEOUT_MS_MIN,
      );
      if (!later.some((call) => run.knownRoleAt(from, call.sent).term === call.term)) return undefined;
      return staysInTerm(run, returned, { kind: 'ignores-term-of-reply', seen: replyTerm, from: run.name(to), term });
    },
  );
};

/** A server that accepts a request of a higher term is in that term afterwards. */
export const adoptsTermOfRequest: Obligation = ({ run, question }) => {
  const unheeded = answeredCalls(run).filter(
    ({ to, term, replied, kind, isAccepted }) =>
      (kind !== 'vote' || isAccepted) && run.knownRoleAt(to, replied).term < term,
  );
  // A server reports its term only if no goroutine holds its lock.
  const call = unheeded.find(({ to, term }) => run.changesOf(to).every(({ role }) => role && role.term < term));
  const lasts = call && unheeded.length >= TIMES_MIN && msBetween(run, call.replied) >= TIMEOUT_MS_MIN;
  const behind = question.observation?.kind === 'term-behind' ? question.observation.node : undefined;
  if (!call || !(lasts || behind === run.name(call.to))) return undefined;
  const what: Action = {
    kind: 'ignores-term-of-request',
    rpc: nameOf(call),
    seen: call.term,
    term: run.knownRoleAt(call.to, call.replied).term,
  };
  return staysInTerm(run, call.replied, what);
};

function staysInTerm(run: RecordedRun, event: number, what: Action): KeyEvent[] {
  return [
    {
      ...mistake(run, event, what, 'raft.higher-term-wins'),
      variable: raftVariables(run).currentTerm,
      isUnchecked: true,
    },
  ];
}

/** A server that rejects a stale request tells its own term. */
export const repliesWithTerm: Obligation = ({ run }) => {
  const end = endOf(run);
  const mute = answeredCalls(run).filter(
    ({ to, arrived, term, replyTerm, isAccepted, returned = 0 }) =>
      returned >= end && isAccepted === false && replyTerm <= term && term < run.knownRoleAt(to, arrived - 1).term,
  );
  if (mute.length < TIMES_MIN) return undefined;
  const call = mute[0]!;
  const what: Action = {
    kind: 'rejects-without-term',
    term: run.knownRoleAt(call.to, call.replied).term,
    rpc: nameOf(call),
    reply: shorten(run.spelled(call.value), 80),
  };
  return [
    {
      ...mistake(run, call.replied, what, 'raft.higher-term-wins/reply-term'),
      effect: 'reply',
      field: call.names.replyTerm,
    },
  ];
};

/** This many candidacies in a row without a pause are no accident. */
const STORM_MIN = 20;

/** A candidate waits before it starts another election. */
export const waitsBetweenElections: Obligation = ({ run }) => {
  // A clock that runs fast shortens every timeout.
  if (run.record.faults.some(({ kind }) => kind === 'clock')) return undefined;
  // Short timeouts are allowed. Elections explain a hang only if they reach somebody, and go on until the end.
  const end = endOf(run);
  const heard = raftCalls(run).filter(({ sent, arrived }) => sent >= end && arrived !== undefined);
  const candidacies = candidaciesIn(heard).map(([call]) => call);
  return firstOf(
    groupsOf(candidacies, ({ from }) => from),
    (own) => {
      const hasty = own.filter(
        ({ sent }, place) => place > 0 && msBetween(run, own[place - 1]!.sent, sent) < TIMEOUT_MS_MIN,
      );
      if (hasty.length < STORM_MIN) return undefined;
      const what: Action = { kind: 'starts-elections-hastily', times: hasty.length, ms: TIMEOUT_MS_MIN };
      return [
        { ...mistake(run, hasty[0]!.sent, what, 'raft.leader-election/wait-for-timeout'), effect: 'send' as const },
      ];
    },
  );
};

/** The last seconds of a group that could have a leader, and has none. */
interface Vacancy {
  run: RecordedRun;
  /** The servers that are up and connected all the time. */
  present: readonly number[];
  /** The requests of each election that one of them began. */
  candidacies: readonly [RaftCall, ...RaftCall[]][];
}

/** Of the elections in a connected majority, one has a winner. */
export const electionsHaveWinner: Obligation = ({ run }) => {
  const end = endOf(run);
  return firstOf(liveGroups(run), ({ present, calls }) => {
    const answered = answeredCalls(run).filter(({ to, sent }) => sent >= end && present.includes(to));
    if (answered.some(({ kind, term, replyTerm }) => kind !== 'vote' && !(replyTerm > term))) return undefined;
    const candidacies = candidaciesIn(calls.filter(({ sent }) => sent >= end));
    return firstOf([wrongVotes, askedInTurn, splitVotes, deniedVotes], (find) => find({ run, present, candidacies }));
  });
};

/** A rule for single steps is broken in election after election. */
function wrongVotes({ run, present }: Vacancy): KeyEvent[] | undefined {
  const end = endOf(run);
  const found = (modelOf(run, present[0])?.suspicions ?? []).filter(
    ({ event, rule }) =>
      event >= end &&
      (rule === 'raft.leader-election/grant-vote' || rule === 'raft.election-restriction/true-vote-request'),
  );
  if (found.length < TIMES_MIN) return undefined;
  const told = tell(run, found[0]!);
  // An empty log has no last term. The candidate and the voter may express that with different numbers.
  const request = raftCalls(run).find(({ replied }) => replied === found[0]?.event);
  if (request?.names.logTerm === undefined || !(request.logTerm < 0)) return told;
  const asks: Action = { kind: 'asks-with-log-term', field: request.names.logTerm, term: request.logTerm };
  return [cause(run, request.sent, asks, { field: request.names.logTerm }), ...told.map(asCause)];
}

/**
 * The rules for single steps spare a voter that has led, or that replies with the term which it had before. Its own next
 * request for votes tells its log.
 */
function deniedVotes({ run, candidacies }: Vacancy): KeyEvent[] | undefined {
  const calls = candidacies.flat();
  const denied = calls.filter((call) => {
    const { to, term, isAccepted, arrived = 0, replied, index, logTerm } = call;
    const isFirstOfTerm =
      run.knownRoleAt(to, arrived).term === term && replied === arrived && run.knownRoleAt(to, arrived - 1).term < term;
    const own = isAccepted === false && isFirstOfTerm && calls.find(({ from, sent }) => from === to && sent > arrived);
    return own && own.term > term && own.index === index && own.logTerm === logTerm;
  });
  if (denied.length < TIMES_MIN) return undefined;
  const { from, to, term, arrived = 0 } = denied[0]!;
  const what: Action = { kind: 'denies-vote', candidate: run.name(from), term };
  return tell(run, { rule: 'raft.leader-election/grant-vote', node: to, event: arrived, action: what, isSure: false });
}

function askedInTurn({ run, present, candidacies }: Vacancy): KeyEvent[] | undefined {
  const stuck = candidacies.flatMap((calls) => {
    const [{ from, sent }] = calls;
    const prompt = calls.filter((call) => msBetween(run, sent, call.sent) < TIMEOUT_MS_MIN);
    const unasked = present.find((node) => node !== from && !prompt.some(({ to }) => to === node));
    const awaited = prompt.at(-1);
    if (unasked === undefined || awaited?.lost === undefined) return [];
    const what: Action = { kind: 'asks-in-turn', awaited: run.name(awaited.to), unasked: run.name(unasked) };
    return { ...mistake(run, awaited.sent, what, 'raft.leader-election/call-in-parallel'), effect: 'send' as const };
  });
  return stuck.length * 2 > candidacies.length ? stuck.slice(0, 1) : undefined;
}

function splitVotes({ run, candidacies }: Vacancy): KeyEvent[] | undefined {
  const terms = groupsOf(
    candidacies.map(([call]) => call),
    ({ term }) => term,
  );
  const split = terms.filter(
    ([first, second]) => second !== undefined && msBetween(run, first.sent, second.sent) < TIMEOUT_MS_MIN,
  );
  // The first and the last of these elections may be incomplete.
  if (split.length < Math.max(TIMES_MIN, terms.length - 2)) return undefined;
  const first = split[0]![0];
  const second = split[0]![1]!;
  const what: Action = { kind: 'splits-vote', rival: run.name(first.from), splits: split.length, terms: terms.length };
  return [
    seen(run, first.sent, { kind: 'starts-election', term: first.term }),
    { ...mistake(run, second.sent, what, 'raft.leader-election/random-timeout'), effect: 'chance' },
  ];
}
