import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { labs } from '../../cli/in-process.ts';
import { type Changes, changedReference, resultIn } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';

testOnlyPorts();

/** `Make` takes a name before the persister, which it knows only by an interface. */
const withOtherMake = (persister: string): Changes => ({
  'raft/disk/disk.go': 'package disk\n\ntype Persister interface{ RaftStateSize() int }\n',
  'raft/raft.go': [
    'import (',
    'import (\n"6.824/raft/disk"',
    'persister *Persister, applyCh chan ApplyMsg) *Raft {',
    'name string, given disk.Persister, applyCh chan ApplyMsg) *Raft {\npersister := given.(*Persister)',
  ],
  'rsm/rsm.go': ['raft.Make(servers, me, persister,', `raft.Make(servers, me, "", ${persister},`],
});

/** A new leader appends an entry without a command, which takes an index and is never delivered. */
const WITHHELD_NO_OPS: Changes = {
  'raft/replication.go': [
    'go rf.sendHeartbeats(rf.currentTerm)',
    'go rf.Start(nil)\ngo rf.sendHeartbeats(rf.currentTerm)',
  ],
  'raft/raft.go': ['rf.lastApplied++', 'rf.lastApplied++\nif rf.log.at(rf.lastApplied).Command == nil {\ncontinue\n}'],
};

describe.skipIf(!hasGo())('an unusual design in Go', () => {
  test.each([
    ['until 2024', 'raft', '2022'],
    ['since 2025', 'kvsrv1', '2025'],
  ] as const)('passes if MapReduce of the layout %s imports %s', async (layout, name, year) => {
    const src = changedReference({ 'mr/debug.go': `package mr\n\nimport _ "6.824/${name}"\n` }, layout);
    cpSync(packagePath('reference', 'go', 'src', 'mr'), join(src, 'mr'), { recursive: true });
    expect((await resultIn(src, ['1/wc', '--course', year])).status).toBe('passed');
  });

  test.each([
    ['that only its own tester has, labs lacks it', 'Own', 'uses something that labs lacks'],
    ['that no tester has, it does not compile', 'Absent', 'the submission does not compile'],
  ])('if MapReduce has no tests, and uses a name %s', async (_, name, message) => {
    const changes = {
      'tester1/own.go': 'package tester\n\nconst Own = 1\n',
      'mr/debug.go': `package mr\n\nimport tester "6.824/tester1"\n\nvar _ = tester.${name}\n`,
    };
    const src = changedReference(changes, 'since 2025');
    cpSync(packagePath('reference', 'go', 'src', 'mr'), join(src, 'mr'), { recursive: true });
    rmSync(join(src, 'mr', 'mr_test.go'));
    const { stdout, stderr } = await labs(['test', '1/wc', '--course', '2025'], { cwd: src });
    expect(stdout + stderr).toContain(message);
  });

  test('has no verdict if it needs a system call that WebAssembly lacks, and is told its name', async () => {
    const cwd = changedReference({ 'mr/lock.go': 'package mr\n\nimport "syscall"\n\nvar _ = syscall.Flock\n' });
    const { stdout, stderr } = await labs(['test', '1/wc', '--course', '2022'], { cwd });
    expect(stdout + stderr).toContain('the code needs syscall.Flock, which Go has for Linux, but not for WebAssembly');
  });

  test('passes if its Raft keeps no-ops from the service', async () => {
    expect((await resultIn(changedReference(WITHHELD_NO_OPS), ['3A/basic'])).status).toBe('passed');
  });

  test('passes with an interface for MIT’s Call, and with other parameters of Make', async () => {
    const end = `package raft

import "6.824/labrpc"

var _ interface{ Call(string, interface{}, interface{}) bool } = &labrpc.ClientEnd{}
`;
    const src = changedReference({ ...withOtherMake('persister'), 'raft/end.go': end });
    expect((await resultIn(src, ['3B/snapshot-rpc'])).status).toBe('passed');
  });

  test('has no verdict if Make gets a wrapper in place of the persister', async () => {
    const src = changedReference(withOtherMake('struct{ *raft.Persister }{persister}'));
    const { status, failure } = await resultIn(src, ['3B/snapshot-rpc']);
    expect([status, failure?.message]).toEqual(['inconclusive', expect.stringContaining('another kind of Persister')]);
  });
});
