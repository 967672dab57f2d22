import { showNumber, showTimes } from '../../base/show-number.ts';
import { type Action, describeAction } from '../../testkit/lab-test/actions/action.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { nameOf } from '../record/describe-step.ts';
import { candidaciesIn, type RaftCall, understands } from '../record/raft-calls.ts';
import { msAt, timeOf } from '../record/row.ts';
import { describeSeries, lastEnded, reactionTo, receiverOf, seriesOf } from './exchange.ts';
import { type Group, liveGroups, notSending, TIMEOUT_MS_MAX } from './live-groups.ts';
import { silentServer } from './silent-server.ts';
import { eventBeforeEnd, PATIENCE_MS, type Wait } from './wait.ts';

const WINNING = { effect: 'role', field: 'isLeader', isUnchecked: true } as const;
/** Heartbeats come more often than this. */
const SILENCE_MS = 300;
/** Less often it may be chance. */
const TIMES_MIN = 3;

/** The reasons why a group has no lasting leader: nobody starts an election, the votes are denied, or they are not counted. */
export function electionWaits(group: Group): Wait[] {
  const { run, present, calls, since } = group;
  const overdue = eventBeforeEnd(run, TIMEOUT_MS_MAX);
  const hasLed = (node: number) =>
    run.changesOf(node).some(({ at, role }) => role?.isLeader && at > Math.max(since, overdue));
  if (present.some(hasLed)) return interruption(group);
  if (!understands(run, 'vote')) return [];
  const elections = candidaciesIn(calls);
  const won = wonInVain(group, elections);
  if (won !== undefined) return [won];
  const silent = silentServer(run, present, since);
  return [...(silent ? [silent] : []), ...notWinning(group, elections)];
}

function wonInVain({ run, servers }: Group, elections: readonly (readonly RaftCall[])[]): Wait | undefined {
  const won = elections.flatMap((calls) => {
    const { from, term, sent } = calls[0]!;
    const votes = calls.filter(
      ({ isAccepted, returned = 0, to }) =>
        isAccepted && returned > 0 && to !== from && run.knownRoleAt(from, returned).term === term,
    );
    const count = new Set(votes.map(({ to }) => to)).size + 1;
    const event =
      votes.map(({ returned = 0 }) => returned).sort((a, b) => a - b)[Math.floor(servers.length / 2) - 1] ?? 0;
    return count * 2 > servers.length && votes.every(({ returned = 0 }) => !run.knownRoleAt(from, returned).isLeader)
      ? { from, term, sent, count, event }
      : [];
  });
  const last = won.at(-1);
  if (last === undefined) return undefined;
  const action: Action = { kind: 'does-not-lead', votes: last.count, size: servers.length, term: last.term };
  return {
    node: last.from,
    text: describeAction(action),
    criteria: [{ event: last.event, ...WINNING }],
    mistake:
      won.length < TIMES_MIN
        ? undefined
        : { event: last.event, action, rule: 'raft.leader-needs-a-majority', ...WINNING },
  };
}

/** The elections of the last candidate, and the answer of a voter. */
function notWinning({ run }: Group, elections: readonly (readonly RaftCall[])[]): Wait[] {
  const node = elections.at(-1)?.[0]?.from;
  const own = elections.filter(([first]) => first?.from === node);
  const series = seriesOf(run, own.flat());
  const [first] = series;
  if (node === undefined || first === undefined) return [];
  const from = own[0]![0]!.sent;
  const to = own[own.length - 1]![0]!.sent;
  const pace =
    own.length < TIMES_MIN
      ? ''
      : `, one every ${showNumber((msAt(run, to) - msAt(run, from)) / (own.length - 1), 0)} ms`;
  const text = `has won none of its elections since ${timeOf(run, from)}${pace}: ${describeSeries(run, series)}`;
  const criteria = first.end === 'refused' ? [] : reactionTo(run, first).map((each) => ({ ...each, ...WINNING }));
  return [
    { node, text, criteria, sends: lastEnded(first) },
    ...(first.end === 'answered' ? [] : receiverOf(run, first)),
  ];
}

/** In each group, the last election that a follower has started although its leader was there. */
export function needlessElections(run: RecordedRun): Wait[] {
  return liveGroups(run, 0).flatMap(interruption);
}

function interruption({ run, present, calls, since }: Group): Wait[] {
  const leaderBefore = ({ from, sent, term }: RaftCall) =>
    present.find(
      (node) => node !== from && run.knownRoleAt(node, sent).isLeader && run.knownRoleAt(node, sent).term === term - 1,
    );
  // A server that has just been reconnected is right to start an election.
  const settledMs = since === 0 ? 0 : msAt(run, since) + PATIENCE_MS;
  const call = calls.findLast(
    (each) => each.kind === 'vote' && msAt(run, each.sent) > settledMs && leaderBefore(each) !== undefined,
  );
  const leader = call && leaderBefore(call);
  const step = run.step(call?.sent);
  if (leader === undefined || step === undefined || !understands(run, 'append')) return [];
  const { node, event, atMs } = step;
  // The record lists a duplicate long after its original was sent, and requests overtake each other.
  const before = calls.filter(({ from, sent }) => from === leader && sent < event).sort((a, b) => a.sent - b.sent);
  const heard = before
    .filter(({ to, arrived = event }) => to === node && arrived < event)
    .sort((a, b) => (a.arrived ?? 0) - (b.arrived ?? 0))
    .at(-1);
  const deposing: Action = { kind: 'deposes-leader', afterMs: atMs - msAt(run, heard?.arrived ?? since) };
  const candidate: Wait = {
    node,
    text: describeAction(deposing),
    criteria: heard?.arrived === undefined ? [] : [{ event: heard.arrived, effect: 'clock', isUnchecked: true }],
    sends: call && unended(call),
    mistake: heard && { event, action: deposing, rule: 'raft.term-stability', effect: 'send' },
  };
  const last = before.at(-1);
  const silenceMs = atMs - msAt(run, last?.sent ?? since);
  const isMute = calls.every(({ kind }) => kind === 'vote');
  if (last === undefined) return [candidate];
  if (silenceMs < SILENCE_MS && !isMute) {
    const neglect = silenceTowards(run, before, step);
    return neglect.length > 0 ? [...neglect, { ...candidate, sends: undefined, mistake: undefined }] : [candidate];
  }
  const awaited = before.findLast((each) => isAwaited(each, event));
  const action: Action = {
    kind: 'leads-silently',
    ms: silenceMs,
    awaited: awaited && { from: run.name(awaited.to), rpc: nameOf(awaited) },
  };
  // A clock that runs slow makes every leader silent.
  const isOnTime = !run.record.faults.some(({ kind }) => kind === 'clock' || kind === 'pause');
  // A leader's last step is the one that should have set the timer for its next heartbeat.
  const lastStep = Math.max(last.sent, run.changesOf(leader).findLast(({ at }) => at < event)?.at ?? 0);
  const found: Wait['mistake'] =
    awaited === undefined
      ? { event: lastStep, action, rule: 'raft.term-stability/send-heartbeats', isOmission: true }
      : { event: awaited.sent, action, rule: 'raft.leader-election/call-in-parallel', effect: 'send' };
  const silent: Wait = {
    node: leader,
    text: describeAction(action),
    criteria: [notSending(run, { node: leader, since: last.sent, until: event }, 'append')],
    sends: awaited && unended(awaited),
    mistake: isOnTime ? found : undefined,
  };
  return [silent, candidate];
}

/** An RPC as it is when an election begins. What its sender does after that is beside the point. */
function unended({ returned: _returned, failed: _failed, ...call }: RaftCall): RaftCall {
  return call;
}

function isAwaited({ kind, returned, failed }: RaftCall, event: number): boolean {
  return kind !== 'vote' && (returned ?? failed ?? event) >= event;
}

/**
 * The silence of a leader towards the one follower that then starts an election, and the RPCs that have left this follower out.
 *
 * @param calls the leader's, up to the election.
 */
function silenceTowards(run: RecordedRun, calls: readonly RaftCall[], { node, event, atMs }: RecordedStep): Wait[] {
  const last = calls.findLast(({ to }) => to === node);
  const silenceMs = atMs - msAt(run, last?.sent ?? event);
  if (last === undefined || silenceMs < SILENCE_MS) return [];
  const reason = isAwaited(last, event) ? `, while its last ${nameOf(last)} has no reply` : '';
  const text = `leads, but sends ${run.name(node)} nothing for ${showNumber(silenceMs, 0)} ms after ${timeOf(run, last.sent)}`;
  const others = calls.filter(({ sent }) => sent > last.sent);
  const meanwhile = others.slice(-1).map((other) => ({
    node: last.from,
    text: `meanwhile sends RPCs to its other followers ${showTimes(others.length)}`,
    criteria: [],
    sends: unended(other),
  }));
  return [
    { node: last.from, text: text + reason, criteria: [], sends: reason ? unended(last) : undefined },
    ...meanwhile,
  ];
}
