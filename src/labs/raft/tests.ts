import type { LabTest } from '../lab-test/lab-test.ts';
import { applyOrder, electionSafety, stateMachineSafety } from '../servers/properties.ts';
import { crashBetweenEffectsTest } from './crash-between-effects.ts';
import { initialElection } from './election/initial-election.ts';
import { lateRequests } from './election/late-requests.ts';
import { laterTerm } from './election/later-term.ts';
import { manyElections } from './election/many-elections.ts';
import { oneVoter } from './election/one-voter.ts';
import { reElection } from './election/re-election.ts';
import { splitVotes } from './election/split-votes.ts';
import { staleLeader } from './election/stale-leader.ts';
import { twoCandidates } from './election/two-candidates.ts';
import { backup } from './log/backup.ts';
import { basicAgree } from './log/basic-agree.ts';
import { concurrentStarts } from './log/concurrent-starts.ts';
import { count } from './log/count.ts';
import { deadPeer } from './log/dead-peer.ts';
import { failAgree } from './log/fail-agree.ts';
import { failNoAgree } from './log/fail-no-agree.ts';
import { followerFailure } from './log/follower-failure.ts';
import { lateConfirmations } from './log/late-confirmations.ts';
import { lateHeartbeat } from './log/late-heartbeat.ts';
import { leaderAgain } from './log/leader-again.ts';
import { leaderFailure } from './log/leader-failure.ts';
import { longerTail } from './log/longer-tail.ts';
import { oneFollower } from './log/one-follower.ts';
import { overtakenAppend } from './log/overtaken-append.ts';
import { rejoin } from './log/rejoin.ts';
import { rpcBytes } from './log/rpc-bytes.ts';
import { slowService } from './log/slow-service.ts';
import { staleCampaigner } from './log/stale-campaigner.ts';
import { startInFlight } from './log/start-in-flight.ts';
import { candidacySurvivesCrash } from './persistence/candidacy-survives-crash.ts';
import { churnTest } from './persistence/churn.ts';
import { entrySurvivesCrash } from './persistence/entry-survives-crash.ts';
import { figure8 } from './persistence/figure-8.ts';
import { figure8Commit } from './persistence/figure-8-commit.ts';
import { figure8Unreliable } from './persistence/figure-8-unreliable.ts';
import { persist1 } from './persistence/persist-1.ts';
import { persist2 } from './persistence/persist-2.ts';
import { persist3 } from './persistence/persist-3.ts';
import { termSurvivesCrash } from './persistence/term-survives-crash.ts';
import { unreliableAgree } from './persistence/unreliable-agree.ts';
import { voteSurvivesCrash } from './persistence/vote-survives-crash.ts';
import { leaderCompleteness } from './properties.ts';
import { followerTrimsFirst } from './snapshots/follower-trims-first.ts';
import { lateSnapshots } from './snapshots/late-snapshots.ts';
import { longerTailThanSnapshot } from './snapshots/longer-tail.ts';
import { overtakenSnapshot } from './snapshots/overtaken-snapshot.ts';
import { snapshotAllCrash } from './snapshots/snapshot-all-crash.ts';
import { snapshotBasic } from './snapshots/snapshot-basic.ts';
import { snapshotInTurn } from './snapshots/snapshot-in-turn.ts';
import { snapshotInit } from './snapshots/snapshot-init.ts';
import { snapshotInstallTest } from './snapshots/snapshot-rounds.ts';
import { voteAfterSnapshot } from './snapshots/vote-after-snapshot.ts';
import { swarmTest } from './swarm.ts';

/** The tests of the Raft lab, in the order in which they run. */
export const RAFT_TESTS: readonly LabTest[] = [
  initialElection,
  reElection,
  manyElections,
  splitVotes,
  twoCandidates,
  staleLeader,
  laterTerm,
  lateRequests,
  oneVoter,
  swarmTest({
    name: 'raft/election/swarm',
    title: 'elections under random network faults',
    property: electionSafety,
  }),

  basicAgree,
  rpcBytes,
  followerFailure,
  leaderFailure,
  failAgree,
  failNoAgree,
  concurrentStarts,
  rejoin,
  backup,
  count,
  deadPeer,
  lateHeartbeat,
  leaderAgain,
  longerTail,
  overtakenAppend,
  slowService,
  staleCampaigner,
  startInFlight,
  oneFollower,
  lateConfirmations,
  swarmTest({
    name: 'raft/log/swarm',
    title: 'agreement under random network faults',
    property: stateMachineSafety,
    hasCommands: true,
  }),

  persist1,
  persist2,
  persist3,
  figure8,
  unreliableAgree,
  figure8Unreliable,
  churnTest({
    name: 'raft/persistence/reliable-churn',
    title: 'churn: commands commit while servers crash and disconnect at random',
  }),
  churnTest({
    name: 'raft/persistence/unreliable-churn',
    title: 'unreliable churn: commands commit despite random crashes and lost messages',
    isUnreliable: true,
  }),
  voteSurvivesCrash,
  candidacySurvivesCrash,
  termSurvivesCrash,
  entrySurvivesCrash,
  figure8Commit,
  crashBetweenEffectsTest({
    name: 'raft/persistence/crash-between-effects',
    title: 'servers recover from crashes between persisting, sending and applying',
  }),
  swarmTest({
    name: 'raft/persistence/swarm',
    title: 'crashes and random network faults',
    property: leaderCompleteness,
    hasCommands: true,
    hasCrashes: true,
  }),

  snapshotBasic,
  snapshotInstallTest({
    name: 'raft/snapshots/snapshot-install',
    title: 'install snapshots (disconnect)',
    interruption: 'disconnect',
  }),
  snapshotInstallTest({
    name: 'raft/snapshots/snapshot-install-unreliable',
    title: 'install snapshots (disconnect+unreliable)',
    interruption: 'disconnect',
    isUnreliable: true,
  }),
  snapshotInstallTest({
    name: 'raft/snapshots/snapshot-install-crash',
    title: 'install snapshots (crash)',
    interruption: 'crash',
  }),
  snapshotInstallTest({
    name: 'raft/snapshots/snapshot-install-unreliable-crash',
    title: 'install snapshots (unreliable+crash)',
    interruption: 'crash',
    isUnreliable: true,
    goName: 'SnapshotInstallUnCrash',
  }),
  snapshotAllCrash,
  snapshotInit,
  lateSnapshots,
  longerTailThanSnapshot,
  snapshotInTurn,
  voteAfterSnapshot,
  followerTrimsFirst,
  overtakenSnapshot,
  crashBetweenEffectsTest({
    name: 'raft/snapshots/crash-between-effects',
    title: 'servers with snapshots survive crashes between persisting, sending and applying',
    takesSnapshots: true,
  }),
  swarmTest({
    name: 'raft/snapshots/swarm',
    title: 'snapshots, crashes and random network faults',
    property: applyOrder,
    hasCommands: true,
    hasCrashes: true,
    takesSnapshots: true,
  }),
];
