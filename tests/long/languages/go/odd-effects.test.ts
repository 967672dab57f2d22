import { describe, expect, test } from 'vitest';
import { findSandbox } from '../../../../src/base/sandbox/find-sandbox.ts';
import { changedReference, resultIn } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';

testOnlyPorts();

const HOSTS = findSandbox().missing.length === 0 ? ['vm', 'process'] : ['vm'];
const APPLIER = 'func (rf *Raft) applier() {';

describe.skipIf(!hasGo())('a Raft in Go', () => {
  test('may hand its service an empty snapshot with the index and term -1', async () => {
    const empty = 'ApplyMsg{SnapshotValid: true, SnapshotIndex: -1, SnapshotTerm: -1}';
    const src = changedReference({
      'raft/raft.go': [APPLIER, `${APPLIER} rf.applyCh <- ${empty}`],
      'rsm/rsm.go': ['r.machine.Restore(msg.Snapshot)', 'if len(msg.Snapshot) > 0 { r.machine.Restore(msg.Snapshot) }'],
    });
    expect(await resultIn(src, ['3A/one-partition'])).toMatchObject({ status: 'passed' });
  });

  test.each(HOSTS)('that breaks the node protocol has crashed, with the host %s', async (host) => {
    const src = changedReference({ 'raft/raft.go': ['return rf.currentTerm, rf.role == leader', 'return -2, true'] });
    expect(await resultIn(src, ['2A/initial-election', '--host', host])).toMatchObject({ status: 'crashed' });
  });

  test('that exits silently is not given a warning of labgob as its last output', async () => {
    const src = changedReference({
      'raft/quit.go': `package raft
        import ("io"; "os"; "6.824/labgob")
        type Mixed struct{ Sent, unsent int }
        func quit() { labgob.NewEncoder(io.Discard).Encode(Mixed{}); os.Exit(1) }`,
      'raft/raft.go': [APPLIER, `${APPLIER} quit()`],
    });
    expect((await resultIn(src, ['2A/initial-election'])).failure.message).toMatch(/exited with code 1$/);
  });
});
