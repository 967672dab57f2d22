import { describe, expect, test } from 'vitest';
import { hasGo } from '../../go/has-go.ts';
import { explanationIn, planted, type Solution } from '../failures/explain-bug.ts';

type Patch = [file: string, find: string, replace: string];

/** The part that is missing, a test that fails, the rule that the hint must state, and the patch for each style. */
const DRAFTS: [string, string, RegExp, Partial<Record<Solution, Patch>>][] = [
  [
    'heartbeats',
    'raft/election/initial-election',
    /a leader sends heartbeats as soon as it is elected/,
    {
      typescript: ['raft/candidate.ts', '  sendHeartbeats(server);', ''],
      go: ['src/raft/replication.go', '\tgo rf.sendHeartbeats(rf.currentTerm)\n', ''],
      heartbeats: ['src/raft1/vote.go', 'go rf.lead(rf.term)', ''],
      'event-loop': [
        'src/raft1/replication.go',
        'func (rf *Raft) broadcast(isHeartbeat bool) {',
        'func (rf *Raft) broadcast(bool) {}\nfunc (rf *Raft) unused(isHeartbeat bool) {',
      ],
    },
  ],
  [
    'the election restriction',
    'raft/log/rejoin',
    /vote only for a candidate whose log is at least as up-to-date/,
    {
      typescript: ['raft/request-vote.ts', ' && isUpToDate(server, args)', ''],
      go: ['src/raft/election.go', ' || !rf.isUpToDate(args.LastLogIndex, args.LastLogTerm)', ''],
      heartbeats: ['src/raft1/vote.go', '&& fresh {', '{\n_ = fresh'],
      'event-loop': [
        'src/raft1/election.go',
        'args.LastLogTerm < last.Term || args.LastLogTerm == last.Term && args.LastLogIndex < last.Index',
        'last.Index < 0',
      ],
    },
  ],
  [
    'an applier',
    'raft/log/basic-agree',
    /whenever commitIndex is greater than lastApplied|apply committed entries right away/,
    {
      typescript: ['raft/apply.ts', 'await server.env.apply(msg)', 'void msg'],
      go: ['src/raft/raft.go', '\tgo rf.applier()\n', ''],
      heartbeats: ['src/raft1/raft.go', '\tgo rf.deliver(applyCh)\n', ''],
      'event-loop': [
        'src/raft1/raft.go',
        'case out <- next:\n\t\t\trf.applyQueue = rf.applyQueue[1:]',
        'case <-time.After(time.Hour):\n\t\t\t_, _ = out, next',
      ],
    },
  ],
  [
    'persistence',
    'raft/persistence/persist-1',
    /persist currentTerm, votedFor and the log after every change|save after each change/,
    {
      typescript: ['raft/server.ts', 'this.persister.saveState(this.encodeState());', ''],
      go: ['src/raft/raft.go', '{ rf.persister.SaveRaftState(rf.encodeState()) }', '{}'],
      heartbeats: ['src/raft1/raft.go', '\trf.disk.Save(w.Bytes(), rf.image)\n', ''],
      'event-loop': ['src/raft1/raft.go', '\trf.persister.Save(w.Bytes(), rf.snapshot)\n', ''],
    },
  ],
  [
    'InstallSnapshot',
    'raft/snapshots/snapshot-install',
    /a follower that needs entries which the leader has discarded gets the snapshot/,
    {
      typescript: ['raft/leader.ts', 'void installSnapshot(server, peer);', 'return;'],
      go: [
        'src/raft/replication.go',
        'go rf.installSnapshot(peer, rf.installSnapshotArgs(), rf.lastCall)',
        'rf.underway[peer] = 0',
      ],
      heartbeats: ['src/raft1/beat.go', 'go rf.beat(p, "Raft.TakeImage", &args, term, args.Upto)', '_ = args'],
      'event-loop': [
        'src/raft1/replication.go',
        'rf.send(peer, "Raft.InstallSnapshot", args, &InstallSnapshotReply{})',
        '_ = args',
      ],
    },
  ],
];

const ROWS = DRAFTS.flatMap(([missing, test, rule, styles]) =>
  Object.entries(styles).map(([solution, [file, find, replace]]) => ({
    missing,
    solution,
    test,
    rule,
    patches: [{ file, find, replace }],
  })),
);

describe.skipIf(!hasGo())('a half-written Raft', () => {
  test.each(ROWS)('without $missing is told so in the style $solution', async (draft) => {
    const explanation = await explanationIn(planted(draft).folder, draft);
    expect(explanation?.hint.text).toMatch(draft.rule);
  });
});
