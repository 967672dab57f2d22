import { showNumber, showTimes } from '../../../base/show-number.ts';
import { nameOf } from '../../record/describe-step.ts';
import { type AnsweredCall, answeredCalls, type RaftCall, raftCalls, raftGroups } from '../../record/raft-calls.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { stateAt } from '../../record/saved-state.ts';
import type { KeyEvent } from '../key-event.ts';
import { endOf, firstOf, grouped, type MistakeDetector, mistake, msBetween, seen, stepsOf } from './detector.ts';

/** Less often it may be chance. */
const TIMES_MIN = 3;
/** No election timeout is shorter. */
const TIMEOUT_MS_MIN = 100;
/** No election timeout is longer. */
const TIMEOUT_MS_MAX = 3_000;

/** No Raft server sends anything, as in the stub of the hand-out. */
export const nobodyStands: MistakeDetector = (run, { actual }) => {
  const first = run.record.steps.find(({ role }) => role !== undefined);
  // Go's encoder may have refused the messages, and then the failure says so.
  if (first === undefined || run.record.endMs < TIMEOUT_MS_MAX || /gob\b/.test(actual)) return undefined;
  if (run.record.messages.some(({ from }) => !run.isClient(from))) return undefined;
  return [mistake(run, first.event, 'starts and never sends an RPC, like all other servers', 'start-election')];
};

/** A leader is deposed by a message of its own. */
export const deposesItself: MistakeDetector = (run) =>
  firstOf(run.record.messages, (message) => {
    const { from, to, arrived } = message;
    if (from !== to || arrived === undefined) return undefined;
    if (!run.statusAt(to, arrived - 1).isLeader || run.statusAt(to, arrived).isLeader) return undefined;
    return [mistake(run, arrived, `receives its own ${nameOf(message)}, and steps down`, 'skip-self')];
  });

/** A server hears of a higher term in a reply, and goes on calling with a lower one. */
export const ignoresHigherTerm: MistakeDetector = (run) => {
  const end = endOf(run);
  const unheeded = answeredCalls(run).filter(
    ({ from, term, replyTerm, returned = 0 }) =>
      returned >= end && replyTerm > term && run.statusAt(from, returned).term === term,
  );
  return firstOf(
    grouped(unheeded, ({ from }) => from),
    ([{ from, to, term, replyTerm, returned = 0 }]) => {
      const later = raftCalls(run).filter(
        (call) => call.from === from && call.term < replyTerm && msBetween(run, returned, call.sent) > TIMEOUT_MS_MIN,
      );
      if (!later.some((call) => run.statusAt(from, call.sent).term === call.term)) return undefined;
      return [
        mistake(
          run,
          returned,
          `sees term ${replyTerm} in a reply from ${run.name(to)}, but stays in term ${term}`,
          'step-down',
        ),
      ];
    },
  );
};

/** A server refuses calls of an earlier term, and does not tell its own. */
export const hidesTerm: MistakeDetector = (run) => {
  const end = endOf(run);
  const mute = answeredCalls(run).filter(
    ({ to, arrived, term, replyTerm, isAccepted, returned = 0 }) =>
      returned >= end && isAccepted === false && replyTerm <= term && term < run.statusAt(to, arrived - 1).term,
  );
  if (mute.length < TIMES_MIN) return undefined;
  const call = mute[0]!;
  const what = `is in term ${run.statusAt(call.to, call.replied).term}, but rejects ${nameOf(call)} with term ${call.replyTerm} in its reply`;
  return [mistake(run, call.replied, what, 'reply-term')];
};

/** So many candidacies in a row without a pause are no accident. */
const STORM_MIN = 20;

/** A candidate stands again and again without waiting. */
export const electionStorm: MistakeDetector = (run) => {
  // A clock that runs fast shortens every timeout.
  if (run.record.faults.some(({ kind }) => kind === 'clock')) return undefined;
  const stands = candidaciesIn(raftCalls(run)).map(([call]) => call);
  return firstOf(
    grouped(stands, ({ from }) => from),
    (own) => {
      const hasty = own.filter(
        ({ sent }, place) => place > 0 && msBetween(run, own[place - 1]!.sent, sent) < TIMEOUT_MS_MIN,
      );
      if (hasty.length < STORM_MIN) return undefined;
      const what = `starts an election ${showTimes(hasty.length)} less than ${TIMEOUT_MS_MIN} ms after the previous one`;
      return [mistake(run, hasty[0]!.sent, what, 'wait-for-timeout')];
    },
  );
};

/** A follower stands for election although its leader is there. */
export const needlessElection: MistakeDetector = (run) =>
  firstOf(candidaciesIn(raftCalls(run)).reverse(), ([{ from, sent }]) => {
    const leader = run.record.nodes.findIndex((_node, id) => id !== from && run.statusAt(id, sent).isLeader);
    if (leader < 0) return undefined;
    const heard = run.record.messages.findLast(
      (message) => message.from === leader && message.to === from && (message.arrived ?? sent) < sent,
    );
    if (heard?.arrived === undefined) return undefined;
    const what = `starts an election ${showNumber(msBetween(run, heard.arrived, sent))} ms after the last RPC from its leader, ${nameOf(heard)}`;
    return [
      seen(run, heard.arrived, `gets ${nameOf(heard)} from ${run.name(leader)}`),
      mistake(run, sent, what, 'keep-leader'),
    ];
  });

/** The last seconds of a group that could have a leader, and has none. */
interface Vacancy {
  run: RecordedRun;
  size: number;
  /** The servers that are up and connected all the time. */
  present: readonly number[];
  /** The requests of each election that one of them began. */
  candidacies: readonly [RaftCall, ...RaftCall[]][];
  /** The calls that they answered. */
  answered: readonly AnsweredCall[];
}

/** The reason why the elections at the end of a run have no winner. */
export const failedElections: MistakeDetector = (run) => {
  const end = endOf(run);
  if (run.record.endMs < TIMEOUT_MS_MAX) return undefined;
  return firstOf(raftGroups(run), (group) => {
    const statuses = (node: number) => [run.statusAt(node, end), ...run.changesOf(node).filter(({ at }) => at > end)];
    const present = group.filter((node) => statuses(node).every(({ isUp, isCutOff }) => isUp && !isCutOff));
    const highest = Math.max(...present.map((node) => run.statusAt(node, end).term));
    const leads = (node: number) => statuses(node).some(({ isLeader, term }) => isLeader && term >= highest);
    const answered = answeredCalls(run).filter(({ to, sent }) => sent >= end && present.includes(to));
    const isLed = answered.some(({ kind, term, replyTerm }) => kind !== 'vote' && !(replyTerm > term));
    if (present.length * 2 <= group.length || present.some(leads) || isLed) return undefined;
    const candidacies = candidaciesIn(raftCalls(run)).filter(
      ([{ from, sent }]) => sent >= end && present.includes(from),
    );
    const vacancy = { run, size: group.length, present, candidacies, answered };
    return firstOf([unusedMajority, unjustRefusal, askedInTurn, neverStands, splitVotes], (find) => find(vacancy));
  });
};

function candidaciesIn(calls: readonly RaftCall[]): [RaftCall, ...RaftCall[]][] {
  return grouped(
    calls.filter(({ kind }) => kind === 'vote'),
    ({ from, term }) => `${from} ${term}`,
  );
}

function unusedMajority({ run, size, candidacies }: Vacancy): KeyEvent[] | undefined {
  const won = candidacies.flatMap((calls) => {
    const [{ from, term }] = calls;
    const votes = calls.filter(
      ({ isAccepted, returned, to }) =>
        isAccepted && to !== from && returned !== undefined && run.statusAt(from, returned).term === term,
    );
    const count = new Set(votes.map(({ to }) => to)).size + 1;
    if (count * 2 <= size || votes.length === 0) return [];
    const event = votes.reduce((last, { returned = 0 }) => Math.max(last, returned), 0);
    return mistake(
      run,
      event,
      `has ${count} of ${size} votes in term ${term}, but does not report that it is leader`,
      'count-voters',
    );
  });
  return won.length < TIMES_MIN ? undefined : won.slice(0, 1);
}

function unjustRefusal({ run, candidacies, answered }: Vacancy): KeyEvent[] | undefined {
  // Without a leader no log changes, so a voter's own requests say how its log ends.
  const logs = new Map(candidacies.map(([call]) => [call.from, call]));
  const isEmpty =
    raftCalls(run).every(({ entries }) => entries.length === 0) &&
    run.record.steps.every(({ call }) => call === undefined || call.method === 'getState');
  const unjust = answered.filter(({ kind, isAccepted, to, arrived, term, index, logTerm }) => {
    const own = logs.get(to);
    const isUpToDate = isEmpty || (own !== undefined && (logTerm - own.logTerm || index - own.index) >= 0);
    return kind === 'vote' && isAccepted === false && isUpToDate && term > run.statusAt(to, arrived - 1).term;
  });
  if (unjust.length < TIMES_MIN) return undefined;
  const { from, to, term, replied } = unjust[0]!;
  const saved = stateAt(run, to, replied).fields.get('votedFor');
  const field = typeof saved === 'number' && saved >= 0 ? ` (votedFor is ${saved})` : '';
  const what = `denies its vote to ${run.name(from)}, whose log is up-to-date, although it has not voted in term ${term}${field}`;
  return [mistake(run, replied, what, 'grant-vote')];
}

function askedInTurn({ run, present, candidacies }: Vacancy): KeyEvent[] | undefined {
  const stuck = candidacies.flatMap((calls) => {
    const [{ from, sent }] = calls;
    const prompt = calls.filter((call) => msBetween(run, sent, call.sent) < TIMEOUT_MS_MIN);
    const unasked = present.find((node) => node !== from && !prompt.some(({ to }) => to === node));
    const awaited = prompt.at(-1);
    if (unasked === undefined || awaited?.lost === undefined) return [];
    return mistake(
      run,
      awaited.sent,
      `waits for the vote of ${run.name(awaited.to)}, and does not ask ${run.name(unasked)} meanwhile`,
      'call-in-parallel',
    );
  });
  return stuck.length * 2 > candidacies.length ? stuck.slice(0, 1) : undefined;
}

function neverStands({ run, present, candidacies, answered }: Vacancy): KeyEvent[] | undefined {
  return firstOf(present, (node) => {
    const steps = stepsOf(run, node, endOf(run));
    const own = answered.filter(({ to }) => to === node);
    if (steps.some(({ sends }) => sends !== undefined) || own.some(({ isAccepted }) => isAccepted !== false))
      return undefined;
    if (own.length >= TIMES_MIN) {
      const { kind, from, replied } = own[0]!;
      const refused = kind === 'vote' ? `${run.name(from)} its vote` : 'a stale leader';
      return [
        mistake(
          run,
          replied,
          `denies ${refused}, and never starts an election while such RPCs keep arriving`,
          'reset-timer',
        ),
      ];
    }
    const last = stepsOf(run, node).findLast(({ told }) => told !== 'call');
    if (candidacies.length > 0 || last === undefined) return undefined;
    return [
      mistake(
        run,
        last.event,
        'has not heard from a leader for seconds, but does not start an election',
        'start-election',
      ),
    ];
  });
}

function splitVotes({ run, candidacies }: Vacancy): KeyEvent[] | undefined {
  const terms = grouped(
    candidacies.map(([call]) => call),
    ({ term }) => term,
  );
  const split = terms.filter(
    ([first, second]) => second !== undefined && msBetween(run, first.sent, second.sent) < TIMEOUT_MS_MIN,
  );
  // The first and the last of these elections may be incomplete.
  if (split.length < Math.max(TIMES_MIN, terms.length - 2)) return undefined;
  const [first, second] = [split[0]![0], split[0]![1]!];
  return [
    seen(run, first.sent, `starts an election for term ${first.term}`),
    mistake(
      run,
      second.sent,
      `starts an election at nearly the same time as ${run.name(first.from)}: the vote is split in ${split.length} of the last ${terms.length} terms`,
      'random-timeout',
    ),
  ];
}
