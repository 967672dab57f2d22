import { durableWrites, freshReads, linearizability, wholeValues } from '../../../labs/key-value/properties.ts';
import { maybeAfterRetry, oneWriterPerVersion, rightErrors } from '../../../labs/key-value/versioned/properties.ts';
import { locksAreFree, mutualExclusion } from '../../../labs/kvsrv/properties.ts';
import {
  cleanOutput,
  exitWhenFinished,
  jobCompletion,
  oneReducePerKey,
  reExecution,
  sequentialEquivalence,
} from '../../../labs/mapreduce/properties.ts';
import { commitNeedsMajority, leaderCompleteness, termStability } from '../../../labs/raft/properties.ts';
import { ownResult, replicasAgree } from '../../../labs/rsm/properties.ts';
import {
  applyOrder,
  electionSafety,
  leaderNeedsMajority,
  onlyLeadersSend,
  stateMachineSafety,
  termMonotonic,
  voteOnce,
} from '../../../labs/servers/properties.ts';
import { freshQueries } from '../../../labs/shardctrler/properties.ts';
import { speaksMaelstrom } from '../../record/maelstrom-steps.ts';
import { beforeCrash, inElection, inLog, inOrder } from '../steps/first-wrong-step.ts';
import { stuckReplication } from '../steps/stuck-replication.ts';
import { firstOf, type MistakeDetector, type ToldFailure } from './detector.ts';
import { deposesItself, electionStorm, failedElections, hidesTerm, ignoresHigherTerm } from './no-leader.ts';
import { endlessCall, missingElection, needlessElection, silentLeader } from './standstill.ts';
import { asksOneServer, deniedPut, localRead, lostInSnapshot, owedAnswer } from './wrong-answer.ts';
import { ignoredReport, unknownMethod, unreadFiles, writtenInPlace } from './wrong-job.ts';
import { falseHolder, waitsForItself } from './wrong-lock.ts';
import { absentShard, orphanedShard, refusedShard, wrongShardAnswer } from './wrong-shard.ts';
import { wrongCount, wrongSubmit } from './wrong-submit.ts';

const ANSWER = [localRead, wrongShardAnswer, lostInSnapshot];
const JOB = [unknownMethod, ignoredReport, unreadFiles];

/** Raft comes before the service on top of it, and that before its clients: each waits when the one below does. */
const STANDSTILL = [
  deposesItself,
  ignoresHigherTerm,
  hidesTerm,
  endlessCall,
  electionStorm,
  failedElections,
  missingElection,
  stuckReplication,
  silentLeader,
  wrongSubmit,
  owedAnswer,
  asksOneServer,
  orphanedShard,
  refusedShard,
  absentShard,
];

/** The name of a property → the mistakes that can break it. A mistake comes before those that it can cause. */
const DETECTORS: Readonly<Record<string, readonly MistakeDetector[]>> = {
  [electionSafety.name]: [inElection],
  [leaderNeedsMajority.name]: [inElection],
  [voteOnce.name]: [inElection],
  [onlyLeadersSend.name]: [inElection],
  [termMonotonic.name]: [inElection],
  [termStability.name]: [deposesItself, needlessElection],
  [stateMachineSafety.name]: [inLog],
  [commitNeedsMajority.name]: [inLog],
  [leaderCompleteness.name]: [inLog],
  [applyOrder.name]: [inOrder],
  [linearizability.name]: ANSWER,
  [freshQueries.name]: ANSWER,
  [freshReads.name]: ANSWER,
  [durableWrites.name]: ANSWER,
  [oneWriterPerVersion.name]: ANSWER,
  [rightErrors.name]: ANSWER,
  [wholeValues.name]: ANSWER,
  [maybeAfterRetry.name]: [deniedPut],
  [mutualExclusion.name]: [falseHolder],
  [locksAreFree.name]: [waitsForItself],
  [ownResult.name]: [wrongSubmit],
  [replicasAgree.name]: [wrongCount, wrongSubmit, stuckReplication],
  [jobCompletion.name]: JOB,
  [reExecution.name]: JOB,
  [sequentialEquivalence.name]: [unknownMethod, unreadFiles],
  [exitWhenFinished.name]: [unknownMethod],
  [oneReducePerKey.name]: [writtenInPlace],
  [cleanOutput.name]: [writtenInPlace],
};

/** Looks for the mistake behind a failure in what the nodes sent, saved and applied. */
export const findMistake: MistakeDetector = (run, failure) =>
  firstOf(speaksMaelstrom(run) ? [] : detectorsOf(failure), (find) => find(run, failure));

/** The detectors that may explain a failure; none where only its checker can. */
export function detectorsOf({ kind, property, cause }: ToldFailure): readonly MistakeDetector[] {
  if (cause === 'ignored-value') return [];
  if (kind === 'vacuous') return [deposesItself, electionStorm];
  if (kind === 'crash') return [beforeCrash];
  const own = DETECTORS[property] ?? [];
  // A test that runs out of time names the property that it is about, which need not be broken.
  if (kind === 'liveness') return [...own.filter((find) => WHILE_WAITING.includes(find)), ...STANDSTILL];
  return kind === 'safety' || kind === 'performance' ? own : [];
}

const WHILE_WAITING = [...JOB, deposesItself, needlessElection, waitsForItself];
