import { savesLate } from './persistence.ts';
import { beat, election, image, raft, replication, type StyleBug, snapshot, vote } from './style-bug.ts';

export const SNAPSHOT_BUGS: readonly StyleBug[] = [
  {
    test: 'raft/snapshots/late-snapshots',
    bug: 'a snapshot below commitIndex is installed',
    heartbeats: [
      image('args.Upto <= rf.committed', 'args.Upto < rf.book.Base'),
      image('rf.committed = args.Upto', 'rf.committed, rf.delivered = args.Upto, 0'),
    ],
    'event-loop': [snapshot('index <= rf.commitIndex', 'index < rf.log[0].Index')],
  },
  {
    test: 'raft/snapshots/longer-tail',
    bug: 'a follower ignores a snapshot if its own log is longer',
    heartbeats: [image('args.Upto <= rf.committed', 'args.Upto <= rf.book.last()')],
    'event-loop': [snapshot('index <= rf.commitIndex', 'index <= rf.lastEntry().Index')],
  },
  {
    test: 'raft/snapshots/snapshot-in-turn',
    bug: 'a snapshot is applied by a goroutine of its own',
    heartbeats: [
      raft('\timage  []byte', '\tout    chan raftapi.ApplyMsg\n\timage  []byte'),
      raft('myVote: -1}', 'myVote: -1, out: applyCh}'),
      image(
        '\trf.committed = args.Upto',
        '\trf.committed, rf.delivered = args.Upto, args.Upto\nm := rf.imageMsg()\ngo func() { rf.out <- m }()',
      ),
    ],
    'event-loop': [
      raft('\tvotes         int', '\tvotes         int\n\tapplyCh       chan raftapi.ApplyMsg'),
      raft('\tgo rf.run(', '\trf.applyCh = applyCh\n\tgo rf.run('),
      snapshot('rf.applyQueue = append(rf.applyQueue, msg)', 'go func() { rf.applyCh <- msg }()'),
    ],
  },
  {
    test: 'raft/snapshots/vote-after-snapshot',
    bug: 'a voter whose log is empty takes its last term for 0',
    heartbeats: [vote('\tfresh :=', '\tif len(rf.book.Pages) == 0 {\n\t\tmine = 0\n\t}\n\tfresh :=')],
    'event-loop': [
      election('\tif args.LastLogTerm <', '\tif len(rf.log) == 1 {\n\t\tlast.Term = 0\n\t}\n\tif args.LastLogTerm <'),
    ],
  },
  {
    test: 'raft/snapshots/follower-trims-first',
    bug: 'a follower acknowledges an AppendEntries that overlaps its snapshot, and stores nothing',
    heartbeats: [beat('\treply.Fits = true', '\treply.Fits = true\n\tif args.After < rf.book.Base {\n\t\treturn\n\t}')],
    'event-loop': [
      replication('\tif prev >= len(', '\tif prev < 0 {\n\t\treply.Success = true\n\t\treturn\n\t}\n\tif prev >= len('),
    ],
  },
  {
    test: 'raft/snapshots/overtaken-snapshot',
    bug: 'InstallSnapshot discards the entries that follow the snapshot',
    heartbeats: [
      image('rf.book.rebase(args.Upto, args.UptoTerm)', 'rf.book = book{Base: args.Upto, BaseTerm: args.UptoTerm}'),
    ],
    'event-loop': [snapshot('rest = rf.log[at+1:]', 'rest = nil')],
  },
  { test: 'raft/snapshots/crash-between-effects', ...savesLate },
];
