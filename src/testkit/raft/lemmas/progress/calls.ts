import { asCause, asConsequence, mistake } from '../../../../failures/obligations/key-event.ts';
import { firstOf, type Obligation, stepsOf } from '../../../../failures/obligations/obligation.ts';
import type { Question } from '../../../../failures/obligations/question.ts';
import { field } from '../../../../failures/record/describe-step.ts';
import { understands } from '../../../../failures/record/raft-calls.ts';
import { callWaits, isOfServer, pendingCalls } from '../../../../failures/waits/call-waits.ts';
import { electionWaits, needlessElections } from '../../../../failures/waits/election-waits.ts';
import { liveGroups } from '../../../../failures/waits/live-groups.ts';
import { silentServer } from '../../../../failures/waits/silent-server.ts';
import { PATIENCE_MS, type Wait } from '../../../../failures/waits/wait.ts';
import type { Action } from '../../../lab-test/actions/action.ts';
import { isSeenLeader, type RecordedRun } from '../../../lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../lab-test/observed-run/run-record.ts';

/** A call of a server’s own API returns. In a deadlock, it only waits for the culprit. */
export const callsReturn: Obligation = ({ run, question: { stack } }) => {
  const found = firstOf(pendingCalls(run), (step) =>
    isOfServer(step.call) ? firstMistake(run, callWaits(run, step)) : undefined,
  );
  return stack ? found?.map(asConsequence) : found;
};

/** A server that reports to be leader accepts commands. */
export const leaderAcceptsCommands: Obligation = ({ run }) =>
  firstOf(liveGroups(run), ({ leader = -1 }) => {
    if (!isSeenLeader(run.changesOf(leader).at(-1)?.role)) return undefined;
    const starts = stepsOf(run, leader, run.changesOf(leader).at(-1)?.at).filter(
      ({ call }) => call?.method === 'start',
    );
    const isRefusal = ({ returns }: RecordedStep) => field(run.value(returns?.[0]?.value), 'isLeader') === false;
    const first = starts[0];
    const last = starts.at(-1);
    if (first === undefined || last === undefined || last.atMs - first.atMs < PATIENCE_MS || !starts.every(isRefusal))
      return undefined;
    const what: Action = { kind: 'refuses-commands', method: run.method('start'), times: starts.length };
    return [{ ...mistake(run, last.event, what, 'raft.start-result'), effect: 'return' }];
  });

/**
 * If there is no leader, a server starts an election, and a candidate with a majority becomes leader. A failure with a place has a
 * warning that says why RPCs are not sent.
 */
export const electionsBegin: Obligation = ({ run, question }) => {
  if (question.stack) return undefined;
  const waits = liveGroups(run).flatMap((group) => (group.leader === undefined ? electionWaits(group) : []));
  // A server that only answers completes a majority, too, although it belongs to no live group.
  const awaited = understands(run, 'vote') ? silentServer(run, awaitedCandidates(run, question), 0) : undefined;
  return firstMistake(run, [...waits.filter(isBeyondTiming), ...(awaited ? [awaited] : [])]);
};

/** The servers from which the test has expected an election. */
function awaitedCandidates({ record }: RecordedRun, { observation }: Question): number[] {
  const named =
    observation?.kind === 'no-leader' ? observation.among : observation?.kind === 'no-election' ? [observation] : [];
  return record.nodes.flatMap(({ name }, node) => (named.some((each) => each.node === name) ? node : []));
}

/** A leader sends heartbeats, also while it waits for a reply. */
export const leaderSendsHeartbeats: Obligation = ({ run }) =>
  firstMistake(run, needlessElections(run).filter(isBeyondTiming));

/** A follower starts no election while its leader is there. After a fault, a correct one may. */
export const followersWait: Obligation = ({ run }) => {
  const found = firstMistake(run, needlessElections(run));
  return run.record.faults.length === 0
    ? found
    : found?.map((each) => (each.rule === 'raft.term-stability' ? asCause(each) : each));
};

/** Lost heartbeats cause elections, too. That is a mistake only in a test without faults. */
function isBeyondTiming(wait: Wait): boolean {
  return wait.mistake?.rule !== 'raft.term-stability';
}

function firstMistake(run: RecordedRun, waits: readonly Wait[]): ReturnType<Obligation> {
  return firstOf(waits, ({ mistake: found }) => found && [{ ...mistake(run, found.event, found.action), ...found }]);
}
