import { beat, election, raft, replication, type StyleBug, vote } from './style-bug.ts';

export const LOG_BUGS: readonly StyleBug[] = [
  {
    test: 'raft/log/dead-peer',
    bug: 'a leader waits for all followers before it sends again',
    heartbeats: [
      beat('import "time"', 'import (\n\t"sync"\n\t"time"\n)'),
      beat('\t\tfor p, f := range rf.others {', '\t\tvar calls sync.WaitGroup\n\t\tfor p, f := range rf.others {'),
      beat(
        'go rf.beat(p, "Raft.Beat", &args, term, args.After+len(args.News))',
        'calls.Add(1)\ngo func() { rf.beat(p, "Raft.Beat", &args, term, args.After+len(args.News)); calls.Done() }()',
      ),
      beat('\t\ttime.Sleep(100', '\t\tcalls.Wait()\n\t\ttime.Sleep(100'),
    ],
    'event-loop': [
      raft('\tinFlight      []bool', '\tinFlight      []bool\n\toutbox        chan func()'),
      raft('\tgo func() {\n\t\tif rf.peers', '\trf.outbox <- func() {\n\t\tif rf.peers'),
      raft('\t\t}\n\t}()', '\t\t}\n\t}'),
      raft(
        '\tgo rf.run(',
        '\trf.outbox = make(chan func(), 9999)\n\tgo func() { for call := range rf.outbox { call() } }()\n\tgo rf.run(',
      ),
    ],
  },
  {
    test: 'raft/log/late-heartbeat',
    bug: 'a follower commits up to the end of its own log',
    // A leader that always sends the whole rest of its log hides this bug, so the heartbeats are empty here.
    'event-loop': [
      replication('args.LeaderCommit, args.PrevLogIndex+len(args.Entries)', 'args.LeaderCommit, rf.lastEntry().Index'),
      replication(
        '\t\t\trf.replicate(peer)\n',
        '\t\t\trf.isEmpty = isHeartbeat\nrf.replicate(peer)\nrf.isEmpty = false\n',
      ),
      replication('\targs := &AppendEntriesArgs', '\tif rf.isEmpty { entries = nil }\n\targs := &AppendEntriesArgs'),
      raft('\tvotes         int', '\tvotes         int\n\tisEmpty       bool'),
    ],
  },
  {
    test: 'raft/log/leader-again',
    bug: 'a re-elected leader keeps matchIndex',
    heartbeats: [
      vote('\trf.others = map[int]*progress{}', '\tbefore := rf.others\n\trf.others = map[int]*progress{}'),
      vote('rf.book.last() + 1}', 'rf.book.last() + 1}\nif before != nil { rf.others[p].has = before[p].has }'),
      beat('max(f.has+1, min(f.next, reply.Try))', 'min(f.next, reply.Try)'),
      beat('f.has = max(f.has, upto)', 'f.has = upto'),
    ],
    'event-loop': [
      election('\t\trf.matchIndex[peer] = 0\n', ''),
      replication('max(reply.ConflictIndex, rf.matchIndex[peer]+1)', 'reply.ConflictIndex'),
    ],
  },
  {
    test: 'raft/log/longer-tail',
    bug: 'a follower overwrites a conflicting entry, and keeps those that follow it',
    heartbeats: [
      beat(
        'rf.book.cut(i)\n\t\t\trf.book.add(args.News[k:]...)',
        'n := copy(rf.book.Pages[i-rf.book.Base-1:], args.News[k:])\nrf.book.add(args.News[k+n:]...)',
      ),
    ],
    'event-loop': [
      replication(
        'rf.log = append(rf.log[:at], args.Entries[i:]...)',
        'n := copy(rf.log[at:], args.Entries[i:])\nrf.log = append(rf.log, args.Entries[i+n:]...)',
      ),
    ],
  },
  {
    test: 'raft/log/overtaken-append',
    bug: 'every AppendEntries truncates the log',
    heartbeats: [
      beat('\tfor k, page', '\tif args.After >= rf.book.Base {\n\t\trf.book.cut(args.After + 1)\n\t}\n\tfor k, page'),
    ],
    'event-loop': [
      replication('\tfor i, entry', '\tif prev >= 0 {\n\t\trf.log = rf.log[:prev+1]\n\t}\n\tfor i, entry'),
    ],
  },
  {
    test: 'raft/log/slow-service',
    bug: 'each batch of committed entries is applied by a goroutine of its own',
    heartbeats: [
      raft('for _, m := range batch {\n\t\t\tout <- m\n\t\t}', 'go func() { for _, m := range batch { out <- m } }()'),
    ],
    'event-loop': [
      raft(
        'out, next = applyCh, rf.applyQueue[0]',
        'batch := rf.applyQueue\nrf.applyQueue = nil\ngo func() { for _, m := range batch { applyCh <- m } }()',
      ),
    ],
  },
  {
    test: 'raft/log/stale-campaigner',
    bug: 'a candidate with a stale log gets votes',
    heartbeats: [vote('free && fresh', 'free && (fresh || true)')],
    'event-loop': [election('if args.LastLogTerm < last.Term || args', 'if false && args')],
  },
  {
    test: 'raft/log/stale-campaigner',
    bug: 'a voter compares the candidate’s log with its commitIndex',
    heartbeats: [vote('args.Last >= rf.book.last()', 'args.Last >= rf.committed')],
    'event-loop': [election('args.LastLogIndex < last.Index', 'args.LastLogIndex < rf.commitIndex')],
  },
  {
    test: 'raft/log/start-in-flight',
    bug: 'a reply advances matchIndex to the end of the leader’s log',
    heartbeats: [beat('max(f.has, upto)', 'rf.book.last()')],
    'event-loop': [replication('(peer, args.PrevLogIndex+len(args.Entries))', '(peer, rf.lastEntry().Index)')],
  },
  {
    test: 'raft/log/one-follower',
    bug: 'a leader counts replies instead of servers',
    heartbeats: [
      raft('\tdelivered int', '\tdelivered int\n\tacks      map[int]int'),
      vote('\trf.role = "leader"', '\trf.role = "leader"\n\trf.acks = map[int]int{}'),
      beat(
        '\tf.has = max(',
        '\tif sent, ok := args.(*BeatArgs); ok {\nfor n := sent.After + 1; n <= upto; n++ { rf.acks[n]++ }\n}\n\tf.has = max(',
      ),
      beat('if copies > len', 'if 1+rf.acks[n] > len'),
    ],
    'event-loop': [
      raft('\tvotes         int', '\tvotes         int\n\tacks          map[int]int'),
      election('\trf.state = Leader', '\trf.state, rf.acks = Leader, map[int]int{}'),
      replication(
        '\tif reply.Success {',
        '\tif reply.Success {\nfor _, e := range args.Entries {\nrf.acks[e.Index]++\nif e.Term == rf.currentTerm && 1+rf.acks[e.Index] > len(rf.peers)/2 { rf.commitTo(e.Index) }\n}',
      ),
    ],
  },
  {
    test: 'raft/log/late-confirmations',
    bug: 'a leader counts a reply from an earlier term',
    heartbeats: [
      beat('rf.term != term {\n\t\treturn\n\t}\n\tf :=', 'upto > rf.book.last() {\n\t\treturn\n\t}\n\tf :='),
    ],
    'event-loop': [
      replication('args.Term != rf.currentTerm', 'args.PrevLogIndex+len(args.Entries) > rf.lastEntry().Index'),
    ],
  },
];
