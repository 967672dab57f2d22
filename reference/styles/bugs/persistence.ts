import { beat, election, raft, replication, type StyleBug, vote } from './style-bug.ts';

export const savesLate = {
  bug: 'the state is persisted in the background, after the reply',
  heartbeats: [
    raft(
      'func (rf *Raft) save() {',
      'func (rf *Raft) save() {\ntime.AfterFunc(time.Millisecond, func() { rf.mu.Lock(); rf.write(); rf.mu.Unlock() })\n}\n\nfunc (rf *Raft) write() {',
    ),
  ],
  'event-loop': [
    raft(
      'func (rf *Raft) persist() {',
      'func (rf *Raft) persist() {\ntime.AfterFunc(time.Millisecond, func() { rf.inLoop(rf.write) })\n}\n\nfunc (rf *Raft) write() {',
    ),
  ],
};

export const PERSISTENCE_BUGS: readonly StyleBug[] = [
  {
    test: 'raft/persistence/vote-survives-crash',
    bug: 'a vote is not persisted',
    heartbeats: [vote('args.From\n\t\trf.save()', 'args.From')],
    'event-loop': [election('args.CandidateId\n\trf.persist()', 'args.CandidateId')],
  },
  {
    test: 'raft/persistence/candidacy-survives-crash',
    bug: 'a candidate persists its term, but not its vote',
    heartbeats: [vote('rf.myVote = rf.me\n\trf.save()', 'rf.myVote = -1\n\trf.save()\n\trf.myVote = rf.me')],
    'event-loop': [
      election('rf.votedFor = rf.me\n\trf.persist()', 'rf.votedFor = -1\n\trf.persist()\n\trf.votedFor = rf.me'),
    ],
  },
  {
    test: 'raft/persistence/term-survives-crash',
    bug: 'a higher term is not persisted',
    heartbeats: [raft('rf.myVote = -1\n\t\trf.save()', 'rf.myVote = -1')],
    'event-loop': [raft('-1, Follower\n\t\trf.persist()', '-1, Follower')],
  },
  {
    test: 'raft/persistence/entry-survives-crash',
    bug: 'a follower does not persist new entries',
    heartbeats: [beat('\t\t\trf.save()\n', '')],
    'event-loop': [replication('\t\t\trf.persist()\n', '')],
  },
  {
    test: 'raft/persistence/entry-survives-crash',
    bug: 'a leader does not persist a new entry',
    heartbeats: [raft('command})\n\trf.save()', 'command})')],
    'event-loop': [raft('command})\n\t\t\trf.persist()', 'command})')],
  },
  {
    test: 'raft/persistence/entry-survives-crash',
    bug: 'after a restart the whole log counts as committed',
    heartbeats: [raft('= rf.book.Base, rf.book.Base', '= rf.book.last(), rf.book.Base')],
    'event-loop': [
      raft('rf.commitIndex = log[0].Index', 'rf.commitIndex = log[0].Index\nrf.commitTo(rf.lastEntry().Index)'),
    ],
  },
  {
    test: 'raft/persistence/figure-8-commit',
    bug: 'a leader commits an entry from an earlier term by counting replicas',
    heartbeats: [beat(' && rf.book.termAt(n) == rf.term', '')],
    'event-loop': [replication(' && rf.log[n-rf.log[0].Index].Term == rf.currentTerm', '')],
  },
  { test: 'raft/persistence/crash-between-effects', ...savesLate },
];
