import { uniqueBy } from '../../base/group-by.ts';
import * as job from '../../testkit/contract/mapreduce.ts';
import { logIsTrimmed } from '../../testkit/contract/replicated.ts';
import { replicasAgree } from '../../testkit/contract/rsm.ts';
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
} from '../../testkit/raft/contract.ts';
import { speaksMaelstrom } from '../record/maelstrom-steps.ts';
import type { Trail } from '../trail/trail.ts';
import { callsKnownMethods } from './mapreduce/calls.ts';
import { filesStayIntact, onlyOutputLooksLikeOutput, outputAppearsWhole } from './mapreduce/files.ts';
import { reducesKeyOnce } from './mapreduce/keys.ts';
import { endsWhenDone, runsGivenTask } from './mapreduce/order.ts';
import { type Facts, firstBroken, type KeyEvent, type Obligation, type Proof, type ToldFailure } from './obligation.ts';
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
import { STATE } from './raft/state.ts';
import {
  appendsOnlyCommands,
  deliveryRules,
  electionRules,
  logRules,
  logSurvivesUntilCrash,
  notedRule,
  OF_ELECTIONS,
} from './raft/step-rules.ts';
import { raftHasServed } from './raft/under-service.ts';
import { admitsMaybe, readsThroughLog } from './services/answers.ts';
import { configurationsAreRight } from './services/configurations.ts';
import { holderHasTakenLock, noticesOwnPut } from './services/lock.ts';
import { freesMemory } from './services/memory.ts';
import { retryKeepsNumber } from './services/request-ids.ts';
import { executesEveryEntry } from './services/submit.ts';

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

const WITHOUT_KEY = [configurationsAreRight, freesMemory];
const RESULTS: Proof<Trail> = [
  [admitsMaybe, holderHasTakenLock, readsThroughLog, retryKeepsNumber, executesEveryEntry],
  ...WITHOUT_KEY,
];
const ANSWERS: Proof<Trail> = [[noticesOwnPut, executesEveryEntry], ...WITHOUT_KEY];

/** The tasks that the workers run decide what their files hold, and the files decide what a reduce task writes. */
const INPUT: Proof<Trail> = [runsGivenTask, filesStayIntact];
const OUTPUT: Proof<Trail> = [...INPUT, reducesKeyOnce, endsWhenDone];
const COMPLETION: Proof<Trail> = [...INPUT, endsWhenDone];
const JOB: Readonly<Record<string, Proof<Trail>>> = {
  [job.sequentialEquivalence.name]: OUTPUT,
  [job.oneReducePerKey.name]: [onlyOutputLooksLikeOutput, runsGivenTask, reducesKeyOnce, filesStayIntact],
  [job.atomicOutput.name]: [outputAppearsWhole],
  [job.cleanOutput.name]: [onlyOutputLooksLikeOutput],
  [job.stableOutput.name]: [filesStayIntact, outputAppearsWhole, ...OUTPUT],
  [job.exitWhenFinished.name]: [endsWhenDone],
  [job.jobCompletion.name]: COMPLETION,
  [job.reExecution.name]: COMPLETION,
};

/** Every lemma once, with a property that rests on it. */
export function allLemmas(): Record<'raft' | 'service' | 'job', [Obligation<Trail>, string][]> {
  const lemmasOf = (proofs: Readonly<Record<string, Proof<Trail>>>) =>
    uniqueBy(
      Object.entries(proofs).flatMap(([property, proof]) =>
        proof.flat().map((lemma): [Obligation<Trail>, string] => [lemma, property]),
      ),
      ([lemma]) => lemma,
    );
  return {
    raft: lemmasOf({ ...RAFT, progress: PROGRESS }),
    service: lemmasOf({ results: RESULTS, answers: ANSWERS }),
    job: lemmasOf({ ...JOB, calls: [callsKnownMethods] }),
  };
}

/** The lemmas of Raft on which a failure's property rests. A service waits when its Raft does. */
export function proofInRaft({ kind, property, cause }: ToldFailure): Proof {
  if (cause === 'ignored-value') return [];
  if (kind === 'vacuous') return [skipsItself, waitsBetweenElections];
  if (kind === 'crash') return [logSurvivesUntilCrash];
  const own = RAFT[property] ?? [];
  // A test that runs out of time names the property that it is about, which need not be broken.
  if (kind === 'liveness') return own === STABLE_LEADER ? [...own, ...PROGRESS] : PROGRESS;
  return kind === 'safety' || kind === 'performance' ? own : [];
}

/** Walks down from a failure to the first broken rule of Raft, and from there to the state on which that step has acted. */
export function brokenInRaft(facts: Facts): readonly KeyEvent[] | undefined {
  if (speaksMaelstrom(facts.run)) return undefined;
  const above = firstBroken(proofInRaft(facts.failure), facts);
  const found = firstBroken([STATE], { ...facts, above }) ?? above;
  return found && isSeenByClients(facts) && raftHasServed(facts) ? undefined : found;
}

/** A hang or a wrong result. A crash, a deadlock and an invariant of Raft show by themselves which layer has failed. */
function isSeenByClients({ run, failure: { kind, property, cause, evidence } }: Facts): boolean {
  if (kind === 'liveness') return cause !== 'deadlock';
  if (kind !== 'safety' || property in RAFT) return false;
  return evidence.length === 0 || evidence.some(({ client, node }) => run.isClient(client ?? node ?? -1));
}

/** The same for a service on a Raft that has kept its obligations, and for MapReduce. */
export function brokenOnTrail(trail: Trail): readonly KeyEvent[] | undefined {
  const { kind, property, stack } = trail.failure;
  if (!trail.isJob) return firstBroken(kind === 'liveness' ? ANSWERS : RESULTS, trail);
  // A process that crashes or gives up may have been handed the wrong task or files.
  return firstBroken([callsKnownMethods, ...(stack ? INPUT : []), ...(JOB[property] ?? [])], trail);
}
