import type { Bug } from '../../../src/round/selfcheck/planted-bug.ts';
import type { SourcePatch } from '../../../src/runner/submission/source-patch.ts';

/** A typical mistake of students, written again as a change of a reference in Go. The patterns are model-labelled. */
export interface StudentBug extends Bug {
  /** The name of a test that fails. */
  readonly test: string;
  /** Matches a marked row of the explanation. */
  readonly cause: RegExp;
  /** Matches the hint, if the hint names a rule. */
  readonly rule: RegExp;
}

function change(file: string): (find: string, replace: string) => SourcePatch {
  return (find, replace) => ({ file: `src/${file}.go`, find, replace });
}

const raft = change('raft/raft');
const election = change('raft/election');
const replication = change('raft/replication');
const snapshot = change('raft/snapshot');
const [worker, coordinator] = [change('mr/worker'), change('mr/coordinator')];
const [lock, clerk] = [change('kvsrv1/lock/lock'), change('kvsrv1/client')];
const [rsm, group] = [change('kvraft1/rsm/rsm'), change('kvraft1/group')];
const [service, shards] = [change('kvraft1/server'), change('shardkv1/shardgrp/server')];

function mistake(id: string, test: string, cause: RegExp, rule: RegExp, ...patches: SourcePatch[]): StudentBug {
  return { id, bug: id.replaceAll('-', ' '), test, cause, rule, patches };
}

/** In `reference/go`. */
export const UNTIL_2024: readonly StudentBug[] = [
  mistake(
    'stub',
    'raft/election/initial-election',
    /never sends/,
    /starts an election/,
    raft('\tgo rf.ticker()\n', ''),
  ),
  mistake(
    'vote-never-forgotten',
    'raft/election/re-election',
    /has not voted in/,
    /votedFor/,
    raft('\t\trf.votedFor = nobody\n', ''),
  ),
  mistake(
    'own-heartbeat',
    'raft/election/initial-election',
    /its own AppendEntries/,
    /itself/,
    replication('if peer != rf.me {', 'if peer >= 0 {'),
  ),
  mistake(
    'leads-on',
    'raft/election/swarm',
    /remains leader/,
    /follower/,
    election(
      '\t\trf.becomeFollower(args.Term)',
      '\t\trf.currentTerm, rf.votedFor = args.Term, nobody\n\t\trf.persist()',
    ),
  ),
  mistake(
    'late-vote',
    'raft/election/one-voter',
    /counts .*vote/,
    /earlier term/,
    election(' || rf.currentTerm != args.Term', ''),
    election('votes := 1', 'rf.lastCall = 1'),
    election('args, &votes)', 'args, &rf.lastCall)'),
  ),
  mistake(
    'heartbeat-clears-vote',
    'raft/election/two-candidates',
    /votedFor/,
    /votedFor/,
    replication('\trf.becomeFollower(term)\n', '\trf.becomeFollower(term)\n\trf.votedFor = nobody\n\trf.persist()\n'),
  ),
  mistake(
    'vote-clears-vote',
    'raft/election/split-votes',
    /vot/,
    /votedFor/,
    election('\treply.VoteGranted = true', '\treply.VoteGranted = true\n\trf.votedFor = nobody\n\trf.persist()'),
  ),
  mistake(
    'stale-leader-resets-timer',
    'raft/election/stale-leader',
    /stale/,
    /election timer/,
    replication('\tif term < rf.currentTerm {', '\trf.resetElectionTimer()\n\tif term < rf.currentTerm {'),
  ),
  mistake(
    'fixed-timeout',
    'raft/election/split-votes',
    /same time/,
    /random/,
    election('rand.Int63n(int64(electionTimeoutMax-electionTimeoutMin))', 'rand.Int63n(1)'),
  ),
  mistake(
    'lock-twice',
    'raft/election/initial-election',
    /lock/,
    /lock/i,
    election('\trf.role = candidate', '\trf.GetState()\n\trf.role = candidate'),
  ),
  mistake(
    'term-goes-back',
    'raft/election/swarm',
    /back/,
    /currentTerm/,
    election('\t// The reply may be late', '\trf.currentTerm = reply.Term\n\t// The reply may be late'),
  ),
  mistake(
    'always-truncates',
    'raft/log/swarm',
    /removes index/,
    /conflict/,
    replication('if !rf.log.matches(index+i, entry.Term) {', 'if entry.Term > 0 {'),
  ),
  mistake(
    'commits-old-term',
    'raft/persistence/figure-8-commit',
    /an entry from term/,
    /current term/,
    replication(' && rf.log.term(n) == rf.currentTerm', ''),
  ),
  mistake(
    'longer-log-wins',
    'raft/log/rejoin',
    /whose log/,
    /up-to-date/,
    election('if lastLogTerm != rf.log.lastTerm() {', 'if false {'),
  ),
  mistake(
    'refused-heartbeat-ignored',
    'raft/log/rejoin',
    /same AppendEntries/,
    /nextIndex/,
    replication('} else if args.PrevLogIndex == rf.nextIndex[peer]-1 {', '} else if false {'),
  ),
  mistake(
    'snapshot-sets-back',
    'raft/snapshots/late-snapshots',
    /snapshot/,
    /snapshot/i,
    snapshot('args.LastIncludedIndex <= rf.commitIndex', 'args.LastIncludedIndex < rf.log.lastIncludedIndex'),
    snapshot('\trf.canApply.Signal()', '\trf.lastApplied = args.LastIncludedIndex - 1\n\trf.canApply.Signal()'),
  ),
  mistake(
    'wrong-service',
    'mapreduce/wc',
    /can't find service Master.NextTask/,
    /name/,
    worker('"Coordinator.NextTask"', '"Master.NextTask"'),
  ),
  mistake(
    'report-never-counts',
    'mapreduce/early-exit',
    /reassigns/,
    /report/,
    coordinator('\t\tc.reduces[task.Number] = completed\n', ''),
  ),
  mistake(
    'temporary-output',
    'mapreduce/wc',
    /mr-out-\d{5}/,
    /temporary/,
    worker('"tmp-"+name+"-"', 'name'),
    worker('os.Rename(', 'os.Link('),
  ),
  mistake(
    'other-folder',
    'mapreduce/wc',
    /never read/,
    /directory/,
    worker(
      'os.ReadFile(intermediateName(number, task.Number))\n\t\tcheck(err)',
      'os.ReadFile("/srv/labs/x" + intermediateName(number, task.Number))\n\t\tif err != nil {\n\t\t\tcontinue\n\t\t}',
    ),
  ),
];

const ACQUIRED = 'holder == lk.me || holder == "" && lk.ck.Put(lk.name, lk.me, version) == rpc.OK';
const RELEASED = 'if holder != lk.me || lk.ck.Put(lk.name, "", version) == rpc.OK {';

/** In the folder that `scripts/go-since-2025.mjs` writes. */
export const SINCE_2025: readonly StudentBug[] = [
  mistake('waits-for-itself', 'kvsrv/lock-lost-replies', /own put/, /ErrMaybe/, lock('holder == lk.me || ', '')),
  mistake(
    'maybe-is-mine',
    'kvsrv/many-clients-unreliable',
    /ErrVersion/,
    /ErrMaybe/,
    lock('lk.me, version) == rpc.OK', 'lk.me, version) != rpc.ErrVersion'),
  ),
  mistake(
    'no-owner',
    'kvsrv/many-clients-unreliable',
    /own put/,
    /ErrMaybe/,
    lock(ACQUIRED, 'holder == "" && lk.ck.Put(lk.name, lk.me, version) == rpc.OK'),
    lock('kvtest.RandValue(16)', '"locked"'),
  ),
  mistake(
    'release-repeats',
    'kvsrv/lock-lost-replies',
    /own put/,
    /ErrMaybe/,
    lock(
      RELEASED,
      'for lk.ck.Put(lk.name, "", version) != rpc.OK {\n\t\t\ttime.Sleep(10 * pause)\n\t\t}\n\t\tif holder != "?" {',
    ),
  ),
  mistake('one-key', 'kvsrv/reliable-nested', /"l"/, /names/, lock('ck, lockname, k', 'ck, "l", k')),
  mistake(
    'never-maybe',
    'kvsrv/unreliable-net',
    /ErrVersion/,
    /ErrMaybe/,
    clerk('isRetry && reply', 'isRetry && false && reply'),
  ),
  mistake('do-op-wrapped', 'rsm/basic', /DoOp got rsm.Op/, /DoOp/i, rsm('DoOp(op.Req)', 'DoOp(op)')),
  mistake(
    'submit-waits',
    'rsm/leader-partition',
    /never returns from Submit/,
    /term/,
    rsm('now != term || !isLeader', 'now < term && !isLeader'),
  ),
  mistake(
    'index-only',
    'rsm/index-reuse',
    /submit/,
    /by an id/,
    rsm('waiting.id != id', 'false'),
    rsm('= 50 * time', '= 2000 * time'),
  ),
  mistake(
    'refuses-applied',
    'rsm/basic',
    /although .*applied/,
    /by an id/,
    rsm('request{op.Id,', 'request{op.Id + 1,'),
  ),
  mistake(
    'no-restore',
    'kvraft1/snapshots/snapshot',
    /snapshot/,
    /restore/i,
    rsm('len(snapshot) > 0', 'len(snapshot) < 0'),
  ),
  mistake(
    'wrong-leader-is-no-attempt',
    'kvraft1/service/swarm',
    /ErrVersion/,
    /ErrMaybe/,
    group('\t\t\tisRetry = true\n', '\t\t\tisRetry = isRetry || errOf(&reply) != rpc.ErrWrongLeader\n'),
  ),
  mistake(
    'asks-one-server',
    'kvraft1/service/one-partition',
    /no other server/,
    /next server/,
    group('\t\t\tg.leader = (g.leader + 1) % len(g.servers)\n', ''),
  ),
  mistake(
    'local-get',
    'kvraft1/service/stale-read',
    /without .*log/,
    /through the log/,
    service(
      '*rpc.GetReply) {\n',
      '*rpc.GetReply) {\n\tif _, leads := kv.rsm.Raft().GetState(); leads {\n\t\t*reply = kv.store.Get(args.Key)\n\t\treturn\n\t}\n',
    ),
  ),
  mistake(
    'truncates-below-service',
    'kvraft1/service/unreliable',
    /removes index/,
    /conflict/,
    change('raft1/replication')('if !rf.log.matches(index+i, entry.Term) {', 'if entry.Term > 0 {'),
  ),
  mistake(
    'leads-on-below-service',
    'kvraft1/service/swarm',
    /remains leader/,
    /follower/,
    change('raft1/replication')(
      '\trf.becomeFollower(term)\n',
      '\tif rf.role == leader {\n\t\trf.currentTerm = term\n\t\treturn false\n\t}\n\trf.becomeFollower(term)\n',
    ),
  ),
  mistake(
    'stays-frozen',
    'shardkv1/groups/late-steps',
    /InstallShard/,
    /InstallShard/,
    shards('IsServed: true', 'IsServed: shard.Num == 0'),
  ),
  mistake(
    'delete-forgets-number',
    'shardkv1/groups/late-steps',
    /InstallShard/,
    /number/,
    shards('\t\tshard.Store = kvsrv.Store{}', '\t\t*shard = Shard{Store: kvsrv.Store{}}'),
  ),
  mistake(
    'late-freeze',
    'shardkv1/groups/late-steps',
    /FreezeShard/,
    /number/,
    shards('if args.Num < shard.Num {\n\t\treturn shardrpc.Freeze', 'if false {\n\t\treturn shardrpc.Freeze'),
  ),
  mistake(
    'version-for-wrong-group',
    'shardkv1/groups/late-steps',
    /ErrVersion.*(Freeze|Delete)Shard/,
    /ErrWrongGroup/,
    shards('rpc.PutReply{Err: rpc.ErrWrongGroup}', 'rpc.PutReply{Err: rpc.ErrVersion}'),
  ),
];
