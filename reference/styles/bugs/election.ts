import { beat, election, raft, replication, type StyleBug, vote } from './style-bug.ts';

export const ELECTION_BUGS: readonly StyleBug[] = [
  {
    test: 'raft/election/split-votes',
    bug: 'the election timeout is constant',
    heartbeats: [raft('rand.Intn(300)', 'rand.Intn(1)')],
    'event-loop': [raft('rand.Int63n(400)', 'rand.Int63n(1)')],
  },
  {
    test: 'raft/election/two-candidates',
    bug: 'a server votes for every candidate',
    heartbeats: [vote('rf.myVote == -1 || rf.myVote == args.From', 'true')],
    'event-loop': [election('rf.votedFor != -1 && rf.votedFor != args.CandidateId', 'false')],
  },
  {
    test: 'raft/election/stale-leader',
    bug: 'a heartbeat with a stale term resets the election timer',
    heartbeats: [beat('\tif term < rf.term {', '\trf.lastHeard = time.Now()\n\tif term < rf.term {')],
    'event-loop': [replication('\trf.updateTerm(args.Term)', '\trf.resetElectionTimer()\n\trf.updateTerm(args.Term)')],
  },
  {
    test: 'raft/election/later-term',
    bug: 'a leader ignores the term of a reply',
    heartbeats: [beat('\trf.sawTerm(reply.Term)\n', '\tif reply.Term > term {\n\t\treturn\n\t}\n')],
    'event-loop': [replication('\trf.updateTerm(reply.Term)\n', '\tif reply.Term > args.Term {\n\t\treturn\n\t}\n')],
  },
  {
    test: 'raft/election/later-term',
    bug: 'a candidate ignores the term of a reply',
    heartbeats: [vote('\t\t\trf.sawTerm(reply.Term)\n', '')],
    'event-loop': [election('\trf.updateTerm(reply.Term)\n', '')],
  },
  {
    test: 'raft/election/late-requests',
    bug: 'a RequestVote with a stale term is granted',
    // A candidate that reads the term of a granted vote steps down, and the bug does no harm.
    heartbeats: [
      vote('args.Term == rf.term && free', 'free'),
      vote('rf.sawTerm(reply.Term)', 'if !reply.Yes { rf.sawTerm(reply.Term) }'),
    ],
    'event-loop': [
      election('args.Term < rf.currentTerm', 'false'),
      election('rf.updateTerm(reply.Term)', 'if !reply.VoteGranted { rf.updateTerm(reply.Term) }'),
    ],
  },
  {
    test: 'raft/election/swarm',
    bug: 'a majority of votes from an earlier term elects a candidate',
    heartbeats: [vote(' || rf.term != args.Term', '')],
  },
  {
    test: 'raft/election/one-voter',
    bug: 'a vote from an earlier term counts',
    heartbeats: [
      raft('\tdelivered int', '\tdelivered int\n\tayes      int'),
      vote('ayes := 1', 'rf.ayes = 1'),
      vote('ayes++\n\t\t\tif ayes', 'rf.ayes++\n\t\t\tif rf.ayes'),
      vote(' || rf.term != args.Term', ''),
    ],
    'event-loop': [election(' || args.Term != rf.currentTerm', '')],
  },
];
