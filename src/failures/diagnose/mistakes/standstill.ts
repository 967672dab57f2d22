import type { RecordedRun } from '../../record/recorded-run.ts';
import { callWaits, isOfServer, pendingCalls } from '../stall/call-waits.ts';
import { electionWaits, needlessElections } from '../stall/election-waits.ts';
import { liveGroups } from '../stall/group.ts';
import type { Wait } from '../stall/wait.ts';
import { asConsequence, firstOf, type MistakeDetector, mistake } from './detector.ts';

/** A call of a server's own API never returns, although the server goes on running. In a deadlock, it only waits for the culprit. */
export const endlessCall: MistakeDetector = (run, { stack }) => {
  const found = firstOf(pendingCalls(run), (step) =>
    isOfServer(step.call) ? firstMistake(run, callWaits(run, step)) : undefined,
  );
  return stack ? found?.map(asConsequence) : found;
};

/** Nobody stands, or a winner does not lead. A failure with a place has a warning that says why RPCs are not sent. */
export const missingElection: MistakeDetector = (run, { stack }) => {
  const waits = liveGroups(run).flatMap((group) => (group.leader === undefined && !stack ? electionWaits(group) : []));
  return firstMistake(run, waits.filter(isBeyondTiming));
};

/** A leader sends nothing to anybody while it waits for a reply. */
export const silentLeader: MistakeDetector = (run) => firstMistake(run, needlessElections(run).filter(isBeyondTiming));

/** A follower stands for election although its leader is there. */
export const needlessElection: MistakeDetector = (run) => firstMistake(run, needlessElections(run));

/** Lost heartbeats cause elections, too. That is a mistake only in a test without faults. */
function isBeyondTiming(wait: Wait): boolean {
  return wait.mistake?.rule !== 'keep-leader';
}

function firstMistake(run: RecordedRun, waits: readonly Wait[]): ReturnType<MistakeDetector> {
  return firstOf(waits, ({ text, mistake: found }) => found && [mistake(run, found.event, text, found.rule)]);
}
