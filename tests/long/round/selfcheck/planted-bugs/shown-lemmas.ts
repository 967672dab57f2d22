// Every lemma, and a bug whose explanation shows it. A lemma for which there is no such bug is deleted.

import { globSync, readFileSync } from 'node:fs';
import { packagePath } from '../../../../../src/base/package-path.ts';
import type { BuggySolution } from '../../../failures/explain-bug.ts';

/** A lemma → the name of a planted bug. The suite checks these. */
export const SHOWN_BY: Readonly<Record<string, string>> = {
  // Raft
  electionRules: 'typescript/R55',
  logRules: 'typescript/R19',
  deliveryRules: 'typescript/R33',
  wrongRestores: 'typescript/R69',
  wrongSnapshots: 'typescript/R51',
  skipsItself: 'go/own-heartbeat',
  callsReturn: 'typescript/R30',
  electionsBegin: 'typescript/R37',
  electionsHaveWinner: 'typescript/R13',
  adoptsTermOfReply: 'typescript/R38',
  entriesProgress: 'typescript/R53',
  // Services
  readsThroughLog: 'typescript/Q01',
  retryKeepsNumber: 'typescript/K08',
  acknowledgesWhatItExecutes: 'typescript/K17',
  restoresTheKey: 'typescript/K04',
  freesMemory: 'typescript/P06',
  executesEveryEntry: 'typescript/A04',
  admitsMaybe: 'typescript/P01',
  holderHasTakenLock: 'typescript/L01',
  noticesOwnPut: 'typescript/L02',
  configurationsAreRight: 'typescript/C08',
  // MapReduce
  callsKnownMethods: 'go/wrong-service',
  onlyOutputLooksLikeOutput: 'typescript/M19',
  outputAppearsWhole: 'typescript/M01',
  filesStayIntact: 'typescript/M10',
  reducesKeyOnce: 'typescript/M07',
  endsWhenDone: 'typescript/M20',
  reducesAfterMaps: 'typescript/M02',
  keepsWorkersBusy: 'typescript/M08',
  givesTaskOnce: 'typescript/M12',
};

type Edit = [file: string, find: string, replace: string];

function inRaft(test: string, ...edits: Edit[]): BuggySolution {
  const patches = edits.map(([file, find, replace]) => ({ file, find, replace }));
  return { solution: 'typescript', test: `raft/${test}`, patches };
}

const ELECTION = 'election/initial-election';
const TRIMS = 'this.entries.slice(index - this.lastIncludedIndex)';

/** A lemma → a bug that is planted only for it, because any test finds that bug. `shown-lemmas.test.ts` checks these. */
export const SHOWN_BY_OWN_BUG: Readonly<Record<string, BuggySolution>> = {
  followersWait: inRaft(ELECTION, ['raft/append-entries.ts', 'server.electionTimer.restart();', '']),
  leaderSendsHeartbeats: inRaft(ELECTION, ['raft/leader.ts', 'INTERVAL_MS = 100', 'INTERVAL_MS = 1000']),
  leaderStays: inRaft(
    ELECTION,
    ['raft/roles.ts', "if (server.role === 'leader') throw new Error('a leader does not stand for election');", ''],
    ['raft/roles.ts', 'server.electionTimer.stop();', ''],
  ),
  waitsBetweenElections: inRaft(ELECTION, [
    'raft/candidate.ts',
    'countVote(server, election, peer);',
    'if (peer === server.others[0]) setTimeout(() => startElection(server), 50);',
  ]),
  adoptsTermOfRequest: inRaft(
    ELECTION,
    ['raft/roles.ts', '  server.currentTerm = term;\n', ''],
    ['raft/request-vote.ts', 'args.term === server.currentTerm &&', 'args.term >= server.currentTerm &&'],
  ),
  repliesWithTerm: inRaft('election/later-term', [
    'raft/request-vote.ts',
    '{ term: server.currentTerm, voteGranted }',
    '{ term: 0, voteGranted }',
  ]),
  leaderAcceptsCommands: inRaft('log/basic-agree', ['raft.ts', 'server.killed) return', '!server.killed) return']),
  appendsOnlyCommands: inRaft('log/basic-agree', [
    'raft/roles.ts',
    'server.electionTimer.stop();',
    'server.electionTimer.stop();\n  server.log.append({ term: server.currentTerm, command: null });',
  ]),
  misplacedEntries: inRaft('log/rejoin', [
    'raft/append-entries.ts',
    'truncateFrom(index);',
    'truncateFrom(index + 1);',
  ]),
  wrongAppends: inRaft('log/basic-agree', [
    'raft/append-entries.ts',
    'log.append(...entries.slice(firstNew));',
    'if (index === 1) log.append(...entries);',
  ]),
  logSurvivesUntilCrash: inRaft(
    'log/overtaken-append',
    ['raft/append-entries.ts', '  if (reconcile(', '  log.truncateFrom(args.prevLogIndex + 1);\n  if (reconcile('],
    [
      'raft/append-entries.ts',
      '  advanceCommitIndex(server, args',
      '  log.termAt(server.commitIndex);\n  advanceCommitIndex(server, args',
    ],
    ['raft/server.ts', 'persist(): void {', 'persist(): void {}\n  unused(): void {'],
  ),
  notedRule: inRaft('log/search', ['raft.ts', '  server.persist();\n', '']),
  anyRule: inRaft(
    'log/basic-agree',
    ['raft/candidate.ts', 'server.log.lastIndex,', '5,'],
    [
      'raft.ts',
      '  scheduleReplication(server);',
      '  server.log.termAt(server.log.lastIndex ** 2);\n  scheduleReplication(server);',
    ],
  ),
  droppedEntries: inRaft('snapshots/snapshot-basic', ['raft/log.ts', TRIMS, 'this.entries.slice(index)']),
  snapshotTrimsLog: inRaft('snapshots/snapshot-basic', [
    'raft.ts',
    'log.discardThrough(index, log.termAt(index));',
    '',
  ]),
  laggardsGetSnapshot: inRaft(
    'snapshots/snapshot-install',
    ['raft/leader.ts', 'void installSnapshot(server, peer);', 'return;'],
    [
      'raft/leader.ts',
      'for (const peer of server.others) void appendEntries(server, peer, []);',
      'for (const peer of server.others) if (server.nextIndex[peer]! > server.log.lastIncludedIndex) void appendEntries(server, peer, []);',
    ],
  ),
  wrongSnapshotTerms: inRaft('snapshots/vote-after-snapshot', [
    'raft/install-snapshot.ts',
    'log, lastIncludedIndex, lastIncludedTerm)',
    'log, lastIncludedIndex, args.term)',
  ]),
  readsEveryMap: {
    solution: 'typescript',
    test: 'mapreduce/indexer',
    patches: [{ file: 'mapreduce/run-reduce.ts', find: 'let map = 0', replace: 'let map = 1' }],
  },
  runsGivenTask: {
    solution: 'go',
    test: 'mapreduce/wc',
    patches: [
      { file: 'src/mr/worker.go', find: '\tfor {\n\t\tnext := Task{}\n', replace: '\tnext := Task{}\n\tfor {\n' },
    ],
  },
};

/** An obligation, or one of Raft's searches for damage. */
const DECLARATION =
  /^export (?:const (\w+): Obligation\b|function\*? (\w+)\(run: RecordedRun\): (?:Generator<Damage>|Damage\[\]))/gm;

/** The name of each lemma in the source, and its file. */
export function declaredLemmas(): Map<string, string> {
  return new Map(
    globSync(packagePath('src', '**', 'lemmas', '**', '*.ts')).flatMap((file) =>
      [...readFileSync(file, 'utf8').matchAll(DECLARATION)].map(([, obligation, search]) => [
        obligation ?? search,
        file,
      ]),
    ),
  );
}
