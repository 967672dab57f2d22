import { logIsTrimmed } from '../../../labs/key-value/properties.ts';
import {
  commitNeedsMajority,
  durability,
  leaderCompleteness,
  logCompaction,
  messageEconomy,
  startContract,
  termStability,
} from '../../../labs/raft/properties.ts';
import { replicasAgree } from '../../../labs/rsm/properties.ts';
import {
  applyOrder,
  electionSafety,
  leaderNeedsMajority,
  onlyLeadersSend,
  stateMachineSafety,
  termMonotonic,
  voteOnce,
} from '../../../labs/servers/properties.ts';
import { followsPaper } from '../../../labs/servers/rules/statements.ts';
import { speaksMaelstrom } from '../../record/maelstrom-steps.ts';
import type { Damage } from '../steps/damage.ts';
import { firstDamage } from '../steps/first-damage.ts';
import { asSuspected, beforeCrash, inElection, inLog, inOrder, uninvitedEntry } from '../steps/first-wrong-step.ts';
import { largestState, wastefulSends } from '../steps/raft-costs.ts';
import { stuckReplication } from '../steps/stuck-replication.ts';
import { untrimmedLog } from '../steps/untrimmed-log.ts';
import { firstOf, type MistakeDetector, type ToldFailure } from './detector.ts';
import {
  deposesItself,
  electionStorm,
  failedElections,
  hidesTerm,
  ignoresHigherTerm,
  opposesItself,
} from './no-leader.ts';
import { endlessCall, missingElection, needlessElection, refusedCommands, silentLeader } from './standstill.ts';

/** Raft comes before the service on top of it, and that before its clients: each waits when the one below does. */
const STANDSTILL = [
  deposesItself,
  opposesItself,
  ignoresHigherTerm,
  hidesTerm,
  endlessCall,
  refusedCommands,
  electionStorm,
  failedElections,
  missingElection,
  stuckReplication,
  silentLeader,
];

/** The name of a property → the mistakes that can break it. A mistake comes before those that it can cause. */
const DETECTORS: Readonly<Record<string, readonly MistakeDetector[]>> = {
  [electionSafety.name]: [inElection],
  [leaderNeedsMajority.name]: [inElection],
  [voteOnce.name]: [inElection],
  [onlyLeadersSend.name]: [inElection],
  [termMonotonic.name]: [inElection],
  [termStability.name]: [deposesItself, opposesItself, needlessElection],
  [stateMachineSafety.name]: [inLog],
  [commitNeedsMajority.name]: [inLog],
  [leaderCompleteness.name]: [inLog],
  [followsPaper.name]: [asSuspected],
  [startContract.name]: [uninvitedEntry],
  [applyOrder.name]: [inOrder],
  [logCompaction.name]: [untrimmedLog, largestState],
  [logIsTrimmed.name]: [untrimmedLog],
  [messageEconomy.name]: [wastefulSends],
  [replicasAgree.name]: [stuckReplication],
};

/** Looks for the mistake behind a failure in what the nodes sent, saved and applied. */
export const findMistake: MistakeDetector = (run, failure) => {
  if (speaksMaelstrom(run)) return undefined;
  const found = firstOf(detectorsOf(failure), (find) => find(run, failure));
  return firstDamage(run, failure, { found, of: damagesOf(failure) }) ?? found;
};

/** The kinds of damaged state that can cause a failure. */
function damagesOf({ kind, property, cause }: ToldFailure): readonly Damage['of'][] {
  if (cause !== undefined && cause !== 'deadlock') return [];
  if (DETECTORS[property]?.includes(inElection)) return ['election'];
  if (property === durability.name) return ['election', 'log'];
  return kind === 'safety' || kind === 'liveness' || kind === 'crash' ? ['log'] : [];
}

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

const WHILE_WAITING = [deposesItself, opposesItself, needlessElection];
