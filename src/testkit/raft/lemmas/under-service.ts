import { type Facts, firstBroken, type Proof } from '../../../failures/obligations/obligation.ts';
import { hasService } from '../../../failures/record/requests.ts';
import { raftWaits } from '../../../failures/waits/raft-waits.ts';
import { applyOrder, leaderCompleteness, stateMachineSafety } from '../contract.ts';
import { callsReturn, electionsBegin, leaderAcceptsCommands } from './progress/calls.ts';
import { electionsHaveWinner } from './progress/elections.ts';
import { entriesProgress } from './progress/replication.ts';
import { laggardsGetSnapshot } from './progress/snapshots.ts';
import { wrongSnapshots } from './safety/snapshots.ts';
import { violationsIn } from './safety/violations.ts';

const OF_ENTRIES = [stateMachineSafety, leaderCompleteness, applyOrder];
/** A group that breaks one of these has stopped. It may break the other lemmas of progress, and still commit. */
const KEEPS_COMMITTING: Proof = [
  callsReturn,
  leaderAcceptsCommands,
  laggardsGetSnapshot,
  electionsHaveWinner,
  electionsBegin,
  entriesProgress,
];

/**
 * True if a service has got from Raft all that it relies on: the same commands on all replicas, no lost entry or snapshot, and
 * progress. No step of Raft is then the cause of the service's failure, whichever rule it breaks.
 */
export function raftHasServed(facts: Facts): boolean {
  const { run, question } = facts;
  if (!run.hasRoles || !hasService(run)) return false;
  if (violationsIn(run).some(({ property }) => OF_ENTRIES.includes(property))) return false;
  if (!wrongSnapshots(run).next().done) return false;
  if (question.kind !== 'hang') return true;
  return raftWaits(run).length === 0 && firstBroken(KEEPS_COMMITTING, facts) === undefined;
}
