import type { SourcePatch } from '../../../src/runner/submission/source-patch.ts';
import { inFile, type StyleBug } from './style-bug.ts';

const [rsm, server, clerk] = [inFile('kvraft1/rsm/rsm'), inFile('kvraft1/server'), inFile('kvraft1/client')];

/** A bug of the style `services`, on top of each Raft. */
function onEachRaft(test: string, bug: string, ...patches: SourcePatch[]): StyleBug {
  return { test, bug, heartbeats: patches, 'event-loop': patches };
}

const GET = 'reply *rpc.GetReply) {';
const ANSWER = '*reply = kv.DoOp(*args).(rpc.GetReply); return';
const readsLocally = server(GET, `${GET}\nif _, leads := kv.rsm.Raft().GetState(); leads { ${ANSWER} }`);

const answersByIndex = [
  rsm('\trsm.waiting.Store(op.Ticket, outcome)\n\tdefer rsm.waiting.Delete(op.Ticket)\n', ''),
  rsm(
    '_, term, leads := rsm.rf.Start(op)',
    'index, _, leads := rsm.rf.Start(op)\nif leads { rsm.waiting.Store(index, outcome) }',
  ),
  rsm(
    'for now := term; leads && now == term; now, leads = rsm.rf.GetState() {',
    'for try := 0; leads && try < 50; try++ {',
  ),
  rsm('LoadAndDelete(op.Ticket)', 'LoadAndDelete(msg.CommandIndex)'),
];

export const SERVICE_BUGS: readonly StyleBug[] = [
  onEachRaft('rsm/index-reuse', 'any entry at its index answers a request', ...answersByIndex),
  onEachRaft(
    'kvraft1/snapshots/overtaken-by-snapshot',
    'a request waits until an entry is applied at its index, although a snapshot may cover it',
    rsm('\tlimit   int', '\tlimit   int\n\tapplied sync.Map'),
    rsm('_, term, leads :=', 'index, _, leads :='),
    rsm(
      'for now := term; leads && now == term; now, leads = rsm.rf.GetState() {',
      'for over := !leads; !over; _, over = rsm.applied.Load(index) {',
    ),
    rsm('\t\tif rsm.limit != -1', '\t\trsm.applied.Store(msg.CommandIndex, true)\n\t\tif rsm.limit != -1'),
  ),
  onEachRaft('kvraft1/service/stale-read', 'a leader answers a get from its own state', readsLocally),
  onEachRaft(
    'kvraft1/service/stale-read',
    'a leader answers gets from its own state for two seconds after one went through the log',
    server('\t"sync"\n', '\t"sync"\n\t"sync/atomic"\n\t"time"\n'),
    server('\trsm   *rsm.RSM', '\trsm   *rsm.RSM\n\tlease atomic.Int64'),
    server(GET, `${GET}\nif time.Now().UnixMilli() < kv.lease.Load() { ${ANSWER} }`),
    server(
      '*reply = result.(rpc.GetReply)',
      '*reply = result.(rpc.GetReply)\nkv.lease.Store(time.Now().UnixMilli() + 2000)',
    ),
  ),
  onEachRaft(
    'kvraft1/service/retry-at-new-leader',
    'a put that was sent again returns ErrVersion',
    clerk('misses > 0 &&', 'misses < 0 &&'),
  ),
  onEachRaft(
    'kvraft1/service/crash-after-reply',
    'a put is acknowledged as soon as the leader has appended it',
    server(
      'reply *rpc.PutReply) {',
      'reply *rpc.PutReply) {\nif _, _, leads := kv.rsm.Raft().Start(rsm.Op{Body: *args}); leads { reply.Err = rpc.OK; return }',
    ),
  ),
  onEachRaft(
    'kvraft1/service/nobody-answers',
    'a clerk gives up, and returns ErrMaybe',
    clerk(
      '\t\treply = rpc.PutReply{}\n',
      '\t\tif tries++; tries > 60 {\nreply.Err = rpc.ErrMaybe\nreturn true\n}\nreply = rpc.PutReply{}\n',
    ),
    clerk('\tvar reply rpc.PutReply', '\ttries := 0\n\tvar reply rpc.PutReply'),
  ),
];
