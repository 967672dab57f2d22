import { showTimes } from '../../../base/show-number.ts';
import type { RecordedStep } from '../../../labs/lab-test/observed-run/run-record.ts';
import { field } from '../../record/describe-step.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { callWaits, isOfServer, pendingCalls } from '../stall/call-waits.ts';
import { electionWaits, needlessElections } from '../stall/election-waits.ts';
import { liveGroups } from '../stall/group.ts';
import { PATIENCE_MS, type Wait } from '../stall/wait.ts';
import { asConsequence, firstOf, type MistakeDetector, mistake, stepsOf } from './detector.ts';

/** A call of a server's own API never returns, although the server goes on running. In a deadlock, it only waits for the culprit. */
export const endlessCall: MistakeDetector = (run, { stack }) => {
  const found = firstOf(pendingCalls(run), (step) =>
    isOfServer(step.call) ? firstMistake(run, callWaits(run, step)) : undefined,
  );
  return stack ? found?.map(asConsequence) : found;
};

/** A server that reports to be leader keeps telling the test that it is none when it is given a command. */
export const refusedCommands: MistakeDetector = (run) =>
  firstOf(liveGroups(run), ({ leader = -1 }) => {
    const starts = stepsOf(run, leader, run.changesOf(leader).at(-1)?.at).filter(
      ({ call }) => call?.method === 'start',
    );
    const isRefusal = ({ returns }: RecordedStep) => field(run.value(returns?.[0]?.value), 'isLeader') === false;
    const [first, last] = [starts[0], starts.at(-1)];
    if (first === undefined || last === undefined || last.atMs - first.atMs < PATIENCE_MS || !starts.every(isRefusal))
      return undefined;
    const what = `is leader, but returns isLeader false from ${run.method('start')}() ${showTimes(starts.length)}`;
    return [{ ...mistake(run, last.event, what, 'start-result'), effect: 'return' }];
  });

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
  return firstOf(waits, ({ text, mistake: found }) => found && [{ ...mistake(run, found.event, text), ...found }]);
}
