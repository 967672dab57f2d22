import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { known } from '../../../../base/assert.ts';
import { entryCalled } from '../../../../runner/submission/lab-entries.ts';
import { folderOf, hasTesterOf2026, type LabTree, labFolders } from '../go-target.ts';
import { readSignature, type Signature } from './declarations.ts';

const ENDS = 'servers []*labrpc.ClientEnd';
const CLNT = 'clnt *tester.Clnt';
const MAKE_END = 'make_end func(string) *labrpc.ClientEnd';
const GROUP = `${ENDS}, gid tester.Tgid, me int, persister *tester.Persister, maxraftstate int`;
const RAFT = [
  '(rf *Raft) Start(command interface{}) (int, int, bool)',
  '(rf *Raft) GetState() (int, bool)',
  '(rf *Raft) Snapshot(index int, snapshot []byte)',
];
const CLERK = ['(ck *Clerk) Get(key string) string', '(ck *Clerk) Put(key string, value string)'];
const APPEND = '(ck *Clerk) Append(key string, value string)';
const VERSIONED_CLERK = [
  '(ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err)',
  '(ck *Clerk) Put(key string, value string, version rpc.Tversion) rpc.Err',
];
const CONTROLLER = [
  `StartServer(${ENDS}, me int, persister *raft.Persister) *ShardCtrler`,
  `MakeClerk(${ENDS}) *Clerk`,
  '(ck *Clerk) Query(num int) Config',
  '(ck *Clerk) Join(servers map[int][]string)',
  '(ck *Clerk) Leave(gids []int)',
  '(ck *Clerk) Move(shard int, gid int)',
];

/**
 * Folder of a package → its functions that `src/languages/go/guest` calls, as the hand-outs declare them. Capitals differ by the year.
 * A function that is listed twice may have either signature, and messages name the first.
 */
const CALLED: Readonly<Record<string, readonly string[]>> = {
  mr: [
    'MakeCoordinator(SOCKET files []string, nReduce int) *Coordinator',
    'MakeMaster(files []string, nReduce int) *Master',
    '(c *Coordinator) Done() bool',
    '(m *Master) Done() bool',
    'Worker(SOCKET mapf func(string, string) []KeyValue, reducef func(string, []string) string)',
  ],
  raft: ['Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft', ...RAFT],
  kvsrv: ['StartKVServer() *KVServer', 'MakeClerk(server *labrpc.ClientEnd) *Clerk', ...CLERK, `${APPEND} string`],
  kvraft: [
    `StartKVServer(${ENDS}, me int, persister *raft.Persister, maxraftstate int) *KVServer`,
    `MakeClerk(${ENDS}) *Clerk`,
    ...CLERK,
    APPEND,
  ],
  shardctrler: CONTROLLER,
  shardmaster: CONTROLLER,
  shardkv: [
    `StartServer(${ENDS}, me int, persister *raft.Persister, maxraftstate int, gid int, ctrlers []*labrpc.ClientEnd, ${MAKE_END}) *ShardKV`,
    `MakeClerk(ctrlers []*labrpc.ClientEnd, ${MAKE_END}) *Clerk`,
    ...CLERK,
    APPEND,
  ],
  raft1: [
    'Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan raftapi.ApplyMsg) raftapi.Raft',
    ...RAFT,
  ],
  kvsrv1: [
    'StartKVServer(TESTER ends []*labrpc.ClientEnd, gid tester.Tgid, srv int, persister *tester.Persister) []any',
    `MakeClerk(${CLNT}, server string) kvtest.IKVClerk`,
    ...VERSIONED_CLERK,
  ],
  'kvsrv1/lock': [
    'MakeLock(ck kvtest.IKVClerk, lockname string) *Lock',
    '(lk *Lock) Acquire()',
    '(lk *Lock) Release()',
  ],
  'kvraft1/rsm': [
    `MakeRSM(${ENDS}, me int, persister *tester.Persister, maxraftstate int, sm StateMachine) *RSM`,
    '(rsm *RSM) Submit(req any) (rpc.Err, any)',
    '(rsm *RSM) Raft() raftapi.Raft',
  ],
  kvraft1: [
    `StartKVServer(${GROUP}) []any`,
    `MakeClerk(${CLNT}, servers []string) kvtest.IKVClerk`,
    ...VERSIONED_CLERK,
  ],
  shardkv1: [`MakeClerk(${CLNT}, sck *shardctrler.ShardCtrler) kvtest.IKVClerk`, ...VERSIONED_CLERK],
  'shardkv1/shardgrp': [`StartServerShardGrp(${GROUP}) []any`],
  'shardkv1/shardctrler': [
    `MakeShardCtrler(${CLNT}) *ShardCtrler`,
    '(sck *ShardCtrler) InitController()',
    '(sck *ShardCtrler) InitConfig(cfg *shardcfg.ShardConfig)',
    '(sck *ShardCtrler) ChangeConfigTo(new *shardcfg.ShardConfig)',
    '(sck *ShardCtrler) Query() *shardcfg.ShardConfig',
    // The first handouts of 2025.
    '(sck *ShardCtrler) Query() (*shardcfg.ShardConfig, rpc.Tversion)',
  ],
};

/** A package of a lab's program, with the functions that the tester calls. */
export interface CalledPackage {
  /** Absolute. */
  folder: string;
  expected: readonly Signature[];
}

/** The packages of a lab's program, its own one first. */
export function calledPackages(labTree: LabTree, entry: string): CalledPackage[] {
  const [own, labs] = [folderOf(labTree, entry), labFolders(labTree)];
  const isOf2026 = labTree.raft === 'raft1' && hasTesterOf2026(labTree);
  const ofYear = (text: string) =>
    isOf2026
      ? text.replace('SOCKET ', 'sockname string, ').replace('TESTER ', 'tc *tester.TesterClnt, ')
      : text.replace(/(SOCKET|TESTER) /, '').replace('[]any', '[]tester.IService');
  if (own === undefined) return [];
  const { companions = [], observesRaft } = known(entryCalled(entry), `lab ${entry}`);
  const inside = Object.keys(CALLED).filter((name) => name.startsWith(`${own}/`) && !labs.includes(name));
  const below = companions.flatMap(({ name }) => folderOf(labTree, name) ?? []);
  return [own, ...inside, ...below, ...(observesRaft ? [labTree.raft] : [])]
    .filter((name) => existsSync(join(labTree.root, name)))
    .map((name) => ({
      folder: join(labTree.root, name),
      expected: (CALLED[name] ?? []).map((text) => known(readSignature(`func ${ofYear(text)}`), text)),
    }));
}
