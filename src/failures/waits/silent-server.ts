import { MARK } from '../../harness/nodes/variables/line-log.ts';
import { UNREAD } from '../../harness/nodes/variables/value.ts';
import { type Action, describeAction } from '../../testkit/lab-test/actions/action.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { candidaciesIn, type RaftCall, raftCalls } from '../record/raft-calls.ts';
import { groupName } from '../record/requests.ts';
import { msAt } from '../record/row.ts';
import { senderOf } from '../slice/messages.ts';
import { SlicedRun } from '../slice/sliced-run.ts';
import { raftVariables } from '../trail/raft-variables.ts';
import { type LastTry, lastTryOf } from './last-try.ts';
import { notSending, TIMEOUT_MS_MAX } from './live-groups.ts';
import { eventBeforeEnd, isHeldBack, type Wait } from './wait.ts';

/** Less often it may be chance. */
const TIMES_MIN = 3;

/**
 * Of some servers that could be elected, the one whose election timeout does not elapse. One that is seen to be wrong comes first.
 *
 * @param since the event from which on they could.
 */
export function silentServer(run: RecordedRun, servers: readonly number[], since: number): Wait | undefined {
  const overdue = Math.max(since, eventBeforeEnd(run, TIMEOUT_MS_MAX));
  const isSilent = (node: number) =>
    !raftCalls(run).some(({ kind, from, sent }) => kind === 'vote' && from === node && sent > overdue) &&
    run.statusAt(node, Number.POSITIVE_INFINITY).role?.isLeader === false;
  const waits = servers.filter(isSilent).map((node) => startsNoElection(run, node, since));
  return waits.find(({ mistake }) => mistake) ?? waits[0];
}

function startsNoElection(run: RecordedRun, node: number, since: number): Wait {
  const calls = raftCalls(run);
  const quiet = Math.max(since, calls.findLast(({ from }) => from === node)?.sent ?? 0);
  const criteria = [notSending(run, { node, since: quiet }, 'vote')];
  const overdue = eventBeforeEnd(run, longestTimeoutMs(run, node));
  const heard = calls.filter(({ to, replied = 0 }) => to === node && replied > overdue);
  const isOverdue =
    overdue > 0 && quiet <= overdue && isRunning(run, node, overdue) && !heard.some((each) => isRightReset(run, each));
  const lastElection = calls.findLast(({ kind, from }) => kind === 'vote' && from === node)?.sent ?? 0;
  const lastBoot = run.record.steps.findLast((step) => step.node === node && step.told === 'boot')?.event ?? 0;
  const deposal = deposalSince(run, node, Math.max(lastElection, lastBoot));
  const tried = lastElectionTry(run, node);

  const [first] = heard;
  if (isOverdue && first?.replied !== undefined && heard.length >= TIMES_MIN) {
    // A leader may have stopped its timer, and a goroutine may have ended. A changed variable then shows no timer to reset.
    const hasTimer = deposal === undefined && (tried === undefined || tried.execution.step.event > overdue);
    // A run that was recorded without statements is judged by its RPCs alone.
    const maySet = run.record.code === undefined || hasSignOfReset(run, first.replied);
    if (maySet && (hasTimer || usesClock(run, first.replied))) {
      const from = run.name(first.from);
      const action: Action = { kind: 'waits-while-rejecting', isVote: first.kind === 'vote', from, rpc: first.name };
      const rule = 'raft.leader-election/reset-timer';
      return {
        node,
        text: describeAction(action),
        criteria,
        mistake: { event: first.replied, action, rule, effect: 'clock' },
      };
    }
  }

  const last = run.record.steps.findLast((step) => step.node === node && step.told !== 'call');
  const turn = tried?.hasTurnedBack ? tried.execution : undefined;
  const action: Action = run.record.messages.every(({ from }) => from !== node)
    ? // The text may be shown at the time of the server's last step.
      { kind: 'never-sends', isAtStart: last === undefined || last.atMs <= msAt(run, lastBoot) }
    : {
        kind: 'starts-no-election',
        sinceMs: msAt(run, deposal ?? Math.max(lastElection, lastBoot)),
        isDeposed: deposal !== undefined,
        hasRunAsLeader: turn !== undefined && run.knownRoleAt(node, turn.step.event).isLeader,
      };
  const wait = { node, text: describeAction(action), criteria };
  // A server that asks for pre-votes has a timer, and others may refuse it for good reasons.
  const isActive = run.record.messages.some(
    ({ from, to, sent }) => from === node && sent > overdue && isPeer(run, node, to),
  );
  if (!isOverdue || isActive || last === undefined) return wait;
  const rule = deposal === undefined ? 'raft.leader-election/start-election' : 'raft.leader-election/restart-timer';
  if (turn !== undefined && run instanceof SlicedRun) {
    const { code } = run.sources.trace;
    const site = code.siteOf(code.ranIn(turn.step)[turn.position]!.statement);
    return { ...wait, mistake: { event: turn.step.event, action, rule, site } };
  }
  // In Go, the stacks show where the goroutine waits instead.
  if (deposal === undefined || run.record.goroutines)
    return { ...wait, mistake: { event: deposal ?? last.event, action, rule, isOmission: true } };
  return { ...wait, mistake: { event: deposal, action, rule, variable: raftVariables(run).currentTerm } };
}

function isPeer(run: RecordedRun, node: number, other: number): boolean {
  return groupName(run, node) === groupName(run, other);
}

/** A slow clock stretches a server's timeouts. They have no bound if its speed is unknown. */
function longestTimeoutMs(run: RecordedRun, node: number): number {
  if (!isHeldBack(run, node, eventBeforeEnd(run, TIMEOUT_MS_MAX), ['clock'])) return TIMEOUT_MS_MAX;
  const own = run.record.faults.filter(({ kind, groups }) => kind === 'clock' && groups.flat().includes(node));
  return TIMEOUT_MS_MAX / Math.min(1, ...own.map(({ rate = 0 }) => rate));
}

/** Has the server been up, without a pause, since an event? */
function isRunning(run: RecordedRun, node: number, since: number): boolean {
  const isUp = run.statusAt(node, since).isUp && run.changesOf(node).every((each) => each.at <= since || each.isUp);
  return isUp && !isHeldBack(run, node, since, ['pause']);
}

/** A vote that was granted, or a request of the current leader, even if its entries do not fit. */
function isRightReset(run: RecordedRun, { kind, isAccepted, term, to, arrived = 0 }: RaftCall): boolean {
  return isAccepted !== false || (kind !== 'vote' && term >= run.knownRoleAt(to, arrived).term);
}

/** The event in which a server has stopped leading, if it has led after another event. */
function deposalSince(run: RecordedRun, node: number, since: number): number | undefined {
  const changes = run.changesOf(node);
  const led = changes.findLastIndex(({ at, role }) => role?.isLeader && at >= since);
  return led < 0 ? undefined : run.step(changes[led + 1]?.at)?.event;
}

function lastElectionTry(run: RecordedRun, node: number): LastTry | undefined {
  if (!(run instanceof SlicedRun)) return undefined;
  const { trace } = run.sources;
  const elections = candidaciesIn(raftCalls(run)).map(([first]) => first);
  const election = elections.findLast(({ from }) => from === node) ?? elections[0];
  const example = election && senderOf(trace, election);
  return example && lastTryOf(trace, node, example);
}

function usesClock(run: RecordedRun, event: number): boolean {
  const step = run.step(event);
  return step !== undefined && run instanceof SlicedRun && run.sources.trace.code.hasEffect(step, 'clock');
}

/** True if a step was seen to change a variable, to set a timer, or to wake another goroutine that could. */
function hasSignOfReset(run: RecordedRun, event: number): boolean {
  const { ran = -1, changes = [] } = run.step(event) ?? {};
  const path = run.record.code?.paths[ran] ?? '';
  const hasWoken = path.trim().split(' ').slice(1, -1).includes(String(MARK.switch));
  const hasChanged = changes.some(([, value]) => value !== UNREAD);
  return hasWoken || hasChanged || run.record.steps.some(({ setBy }) => setBy === event);
}
