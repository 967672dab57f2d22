import { expect, test } from 'vitest';
import { known } from '../../../../src/base/assert.ts';
import { findLabTree } from '../../../../src/languages/go/build/go-target.ts';
import { findSuspects } from '../../../../src/languages/go/build/signatures/blame-signature.ts';
import { readSignature } from '../../../../src/languages/go/build/signatures/declarations.ts';
import { differencesIn } from '../../../../src/languages/go/build/signatures/differences.ts';
import { misfitOf } from '../../../../src/languages/go/build/signatures/misfit.ts';
import { calledPackages } from '../../../../src/languages/go/build/signatures/tester-calls.ts';
import { folderWith } from '../../../cli/labs.ts';
import { changedReference } from '../../../go/changed-reference.ts';

function suspectsIn(root: string, lab: string) {
  const packages = calledPackages(known(findLabTree(root), 'hand-out'), lab);
  return findSuspects({ root, packages, usesNetRpc: lab === 'mapreduce' });
}

test.each([
  ['func F(a, b int, c ...string) {', '', 'int int ...string', ''],
  [
    'func (*T) F(chan int, map[int][]string) (n int, err error) { return }',
    'T',
    'chanint map[int][]string',
    'int error',
  ],
  [
    'func (t T) F(\n\tx interface{},\n\tf func(key string, n int) []p.V,\n) *p.T {',
    'T',
    'any func(string,int)([]V)',
    '*T',
  ],
  ['func(t*T)F(x*int)struct{}{', 'T', '*int', 'struct{}'],
])('%j is read', (source, receiver, parameters, results) => {
  const signature = readSignature(source);
  expect([signature?.receiver, signature?.parameters.join(' '), signature?.results.join(' ')]).toEqual([
    receiver,
    parameters,
    results,
  ]);
});

test.each([
  ['until 2024', ['mapreduce', 'raft', 'kvraft', 'shardctrler', 'shardkv']],
  ['since 2025', ['raft', 'kvsrv', 'lock', 'rsm', 'kvraft1', 'shardkv1']],
] as const)('the reference %s has every function that the tester calls, and none is suspect', (layout, labs) => {
  const root = changedReference({}, layout);
  for (const lab of labs) {
    const { differences, handlers } = suspectsIn(root, lab);
    const serious = differences.filter(({ part, found }) => part !== 'other' || found === undefined);
    expect([...serious.map(({ expected }) => expected.name), ...handlers], lab).toEqual(
      lab === 'mapreduce' ? ['MakeMaster'] : [],
    );
  }
});

test.each([
  ['func (c *Coordinator) Done() (bool, error) {}', 'Done results'],
  ['func (c *Coordinator) Done(verbose bool) bool {}', 'Done other'],
  ['func MakeCoordinator(files []string, n int) {}', 'MakeCoordinator results'],
  ['func MakeCoordinator(files []string, n int) Coordinator {}', 'MakeCoordinator results'],
  ['func MakeCoordinator(files []string, n Count, more bool) *Boss {}\ntype Count uint', 'MakeCoordinator other'],
  ['func Worker(m func(string) []KeyValue, r func(string, []string) string) {}', 'Worker parameters'],
  ['func Worker(m Mapper, r func(k string, v []string) string) {}\ntype Mapper func(a, b string) []KeyValue', ''],
  ['/*\nfunc Worker(n int) {}\n*/\nvar text = `\nfunc Worker(n int) {}`', ''],
])('%j differs in: %s', (source, expected) => {
  const root = folderWith({ 'go.mod': 'module m', 'mr/mr.go': `package mr\ntype Coordinator struct{}\n${source}` });
  const declared = suspectsIn(root, 'mapreduce').differences.filter(({ found }) => found !== undefined);
  expect(declared.map(({ found, part }) => `${found?.name} ${part}`).join()).toBe(expected);
});

test.each([
  ['*shardcfg.ShardConfig', undefined],
  ['(*shardcfg.ShardConfig, rpc.Tversion)', undefined],
  ['(string, rpc.Tversion)', 'shardctrler.Query differs from MIT’s'],
])('a Query that returns %s has the misfit %s', (results, text) => {
  const root = folderWith({
    'go.mod': 'module m',
    'raft1/raft.go': 'package raft',
    'shardkv1/client.go': 'package shardkv',
    'shardkv1/shardctrler/a.go': `package shardctrler\nfunc (sck *ShardCtrler) Query() ${results} {}`,
  });
  expect(misfitOf(known(findLabTree(root), 'hand-out'), 'shardkv1')?.text).toBe(text);
});

test('no port that needs Raft fits a handout from before the package raftapi', () => {
  const make = 'func Make(peers []*labrpc.ClientEnd, me int, p *tester.Persister, ch chan ApplyMsg) *Raft {}';
  const misfitsWith = (files) => {
    const root = folderWith({
      'go.mod': 'module m',
      'raft1/raft.go': `package raft\n${make}`,
      'kvraft1/client.go': 'package kvraft',
      'kvsrv1/client.go': 'package kvsrv',
      ...files,
    });
    return ['raft', 'kvraft1', 'kvsrv'].filter((lab) => misfitOf(findLabTree(root), lab));
  };
  const early = { 'raft1/apply.go': 'package raft\ntype ApplyMsg struct {}' };
  expect(misfitsWith(early)).toEqual(['raft', 'kvraft1']);
  expect(misfitsWith({ ...early, 'raftapi/raftapi.go': 'package raftapi' })).toEqual([]);
  expect(misfitsWith({})).toEqual([]);
});

test.each([
  ['raftapi.Raft', []],
  ['Raft', ['results']],
])('a Make of 2025 that returns %s differs in %j', (result, parts) => {
  const head =
    'func Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan raftapi.ApplyMsg)';
  const folder = folderWith({ 'raft.go': `package raft\ntype Raft struct {}\n${head} ${result} {\n}\n` });
  const expected = [known(readSignature(`${head} raftapi.Raft`), 'signature')];
  expect(differencesIn([{ folder, expected }]).map(({ part }) => part)).toEqual(parts);
});
