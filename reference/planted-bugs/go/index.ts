import type { LabBug } from '../../../src/round/selfcheck/planted-bug.ts';
import { labBug } from '../labs/index.ts';

/** Bugs that students who write Go really have, planted in `reference/go`. */
export const GO_BUGS: readonly LabBug[] = [
  {
    ...labBug('R02'),
    id: 'G01',
    patches: [
      {
        file: 'src/raft/election.go',
        find: '\t\trf.votedFor = args.CandidateId\n\t\trf.persist()\n',
        replace: '\t\trf.votedFor = args.CandidateId\n',
      },
    ],
  },
  {
    ...labBug('R12'),
    id: 'G02',
    patches: [
      {
        file: 'src/raft/replication.go',
        find: '\tif term < rf.currentTerm {\n\t\treturn false\n\t}\n\trf.becomeFollower(term)\n\trf.resetElectionTimer()\n',
        replace:
          '\trf.resetElectionTimer()\n\tif term < rf.currentTerm {\n\t\treturn false\n\t}\n\trf.becomeFollower(term)\n',
      },
    ],
  },
  {
    ...labBug('R22'),
    id: 'G03',
    patches: [
      {
        file: 'src/raft/replication.go',
        find: '\t\trf.recordMatch(peer, args.PrevLogIndex+len(args.Entries))\n',
        replace: '\t\trf.recordMatch(peer, rf.log.lastIndex())\n',
      },
    ],
  },
  {
    id: 'G04',
    name: 'success-without-storing',
    part: 'raft/log',
    bug: 'If a follower’s log is long enough, the follower confirms new entries without comparing them.',
    rule: 'Figure 2, AppendEntries, receiver 3 and 4: an entry is there only if index and term agree',
    scenario: 'raft/log/longer-tail',
    expected: ['state machine safety', 'leader completeness', 'apply order'],
    patches: [
      {
        file: 'src/raft/replication.go',
        find: '\tfor i, entry := range entries {\n',
        replace:
          '\tif index+len(entries)-1 <= rf.log.lastIndex() {\n\t\treturn\n\t}\n\tfor i, entry := range entries {\n',
      },
    ],
  },
  {
    id: 'G05',
    name: 'lock-during-call',
    part: 'raft/election',
    bug: 'The mutex is held while a server waits for the reply to AppendEntries.',
    rule: '§5.1: servers issue RPCs in parallel',
    scenario: 'raft/election/re-election',
    expected: ['leader election'],
    patches: [
      {
        file: 'src/raft/replication.go',
        find: '\tok := rf.peers[peer].Call("Raft.AppendEntries", args, reply)\n\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n',
        replace:
          '\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n\tok := rf.peers[peer].Call("Raft.AppendEntries", args, reply)\n',
      },
    ],
  },
  {
    id: 'G06',
    name: 'start-checks-then-acts',
    part: 'raft/log',
    bug: 'Start asks GetState whether it leads, and takes the mutex again to append.',
    rule: '§5.3: only the leader of a term creates entries of that term',
    scenario: 'raft/log/swarm',
    expected: ['state machine safety'],
    patches: [
      {
        file: 'src/raft/raft.go',
        find: '\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n\tif rf.role != leader ||',
        replace: '\t_, isLeader := rf.GetState()\n\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n\tif !isLeader ||',
      },
    ],
  },
  {
    id: 'G07',
    name: 'applier-counts-twice',
    part: 'raft/snapshots',
    bug: 'Snapshot moves lastApplied up to its index, and the applier counts the same entry again after its send.',
    rule: 'Figure 2, all servers: lastApplied is incremented once for each entry that is applied',
    scenario: 'raft/snapshots/snapshot-basic',
    expected: ['apply order'],
    patches: [
      {
        file: 'src/raft/raft.go',
        find: '\t\t\trf.lastApplied++\n\t\t\tmsg = ApplyMsg{CommandValid: true, Command: rf.log.at(rf.lastApplied).Command, CommandIndex: rf.lastApplied}\n',
        replace: `\t\t\tindex := rf.lastApplied + 1
\t\t\tmsg = ApplyMsg{CommandValid: true, Command: rf.log.at(index).Command, CommandIndex: index}
\t\t\trf.mu.Unlock()
\t\t\trf.applyCh <- msg
\t\t\trf.mu.Lock()
\t\t\trf.lastApplied++
\t\t\tcontinue
`,
      },
      {
        file: 'src/raft/snapshot.go',
        find: '\t\trf.log.compact(index, rf.log.term(index))\n',
        replace:
          '\t\trf.log.compact(index, rf.log.term(index))\n\t\tif rf.lastApplied < index {\n\t\t\trf.lastApplied = index\n\t\t}\n',
      },
    ],
  },
  {
    id: 'G08',
    name: 'snapshot-from-new-goroutine',
    part: 'raft/snapshots',
    bug: 'InstallSnapshot starts a goroutine that sends the snapshot to applyCh, and the applier goes on with the later entries.',
    rule: 'Figure 13, receiver rule 8: the state machine is reset before it gets the entries that follow the snapshot',
    scenario: 'raft/snapshots/snapshot-in-turn',
    expected: ['apply order'],
    patches: [
      { file: 'src/raft/raft.go', find: '\tdefer close(rf.applyCh)\n', replace: '' },
      {
        file: 'src/raft/snapshot.go',
        find: '\trf.canApply.Signal()\n',
        replace: '\trf.lastApplied = rf.commitIndex\n\tmsg := rf.snapshotMsg()\n\tgo func() { rf.applyCh <- msg }()\n',
      },
    ],
  },
];
