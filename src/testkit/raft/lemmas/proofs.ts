import type { KeyEvent } from '../../../failures/obligations/key-event.ts';
import type { Trial } from '../../../failures/obligations/obligation.ts';
import { type Facts, firstBroken, type Proof, tryProofs } from '../../../failures/obligations/obligation.ts';
import type { Question } from '../../../failures/obligations/question.ts';
import { speaksMaelstrom } from '../../../failures/record/maelstrom-steps.ts';
import { raftGroups } from '../../../failures/record/raft-calls.ts';
import { logIsTrimmed } from '../../contract/replicated.ts';
import { replicasAgree } from '../../contract/rsm.ts';
import {
  applyOrder,
  commitNeedsMajority,
  followsPaper,
  leaderCompleteness,
  logCompaction,
  startContract,
  stateMachineSafety,
  termMonotonic,
  termStability,
} from '../contract.ts';
import {
  callsReturn,
  electionsBegin,
  followersWait,
  leaderAcceptsCommands,
  leaderSendsHeartbeats,
} from './progress/calls.ts';
import {
  adoptsTermOfReply,
  adoptsTermOfRequest,
  electionsHaveWinner,
  leaderStays,
  repliesWithTerm,
  skipsItself,
  waitsBetweenElections,
} from './progress/elections.ts';
import { entriesProgress } from './progress/replication.ts';
import { laggardsGetSnapshot, snapshotTrimsLog } from './progress/snapshots.ts';
import { DAMAGE_SEARCHES, STATE } from './safety/state.ts';
import {
  appendsOnlyCommands,
  deliveryRules,
  electionRules,
  logRules,
  logSurvivesUntilCrash,
  notedRule,
  OF_ELECTIONS,
} from './safety/step-rules.ts';
import { modelsOf, tell } from './safety/suspicions.ts';
import { raftHasServed } from './under-service.ts';

/** Raft gets on if its calls return, if it has a leader that stays, and if that one's entries get on. */
const PROGRESS: Proof = [
  skipsItself,
  [leaderStays, adoptsTermOfReply, repliesWithTerm],
  callsReturn,
  adoptsTermOfRequest,
  leaderAcceptsCommands,
  waitsBetweenElections,
  laggardsGetSnapshot,
  electionsHaveWinner,
  electionsBegin,
  entriesProgress,
  leaderSendsHeartbeats,
];
const STABLE_LEADER: Proof = [skipsItself, [leaderStays, adoptsTermOfRequest], followersWait];

/** By the name of a property: Figure 3 rests on Figures 2 and 13. */
const RAFT: Readonly<Record<string, Proof>> = {
  ...Object.fromEntries(OF_ELECTIONS.map((name) => [name, [electionRules]])),
  [termMonotonic.name]: [electionRules, adoptsTermOfRequest],
  [termStability.name]: STABLE_LEADER,
  [stateMachineSafety.name]: [logRules],
  [commitNeedsMajority.name]: [logRules],
  [leaderCompleteness.name]: [logRules],
  [followsPaper.name]: [notedRule],
  [startContract.name]: [appendsOnlyCommands],
  [applyOrder.name]: [deliveryRules],
  [logCompaction.name]: [snapshotTrimsLog],
  [logIsTrimmed.name]: [snapshotTrimsLog],
  [replicasAgree.name]: [entriesProgress],
};

/** The lemmas of Raft on which a failure's property rests. A service waits when its Raft does. */
function proofInRaft({ kind, property, cause }: Question): Proof {
  if (cause === 'ignored-value') return [];
  if (kind === 'too-little' || cause === 'event-limit') return [skipsItself, waitsBetweenElections];
  if (kind === 'crash') return [logSurvivesUntilCrash];
  const own = RAFT[property] ?? [];
  // A test that runs out of time names the property that it is about, which need not be broken.
  if (kind === 'hang') return own === STABLE_LEADER ? [...own, ...PROGRESS] : PROGRESS;
  return kind === 'wrong-value' || kind === 'cost' ? own : [];
}

/** Walks down from a failure to the first broken rule of Raft, and from there to the state on which that step has acted. */
export function brokenInRaft(facts: Facts): readonly KeyEvent[] | undefined {
  if (speaksMaelstrom(facts.run)) return undefined;
  const above = firstBroken(proofInRaft(facts.question), facts);
  const found = firstBroken([STATE], { ...facts, above }) ?? above;
  return found && isSeenByClients(facts) && raftHasServed(facts) ? undefined : found;
}

/** A hang or a wrong result. A crash, a deadlock and an invariant of Raft show by themselves which layer has failed. */
function isSeenByClients({ run, question: { kind, property, cause, evidence } }: Facts): boolean {
  if (kind === 'hang') return cause !== 'deadlock';
  if (kind !== 'wrong-value' || property in RAFT) return false;
  return evidence.length === 0 || evidence.some(({ client, node }) => run.isClient(client ?? node ?? -1));
}

/** Tries the lemmas, the searches for damage and the rules for single steps. */
export function tryAll(facts: Facts): Trial[] {
  const { run } = facts;
  if (raftGroups(run).length === 0) return [];
  return [
    ...tryProofs({ ...RAFT, progress: PROGRESS }, facts),
    ...DAMAGE_SEARCHES.flatMap((search) =>
      [...search(run)].map(({ keyEvents }) => ({ by: search.name, found: keyEvents })),
    ),
    ...modelsOf(run)
      .flatMap(({ suspicions }) => suspicions.filter(({ isSure }) => isSure))
      .map((suspicion) => ({ by: suspicion.rule, found: tell(run, suspicion) })),
  ];
}
