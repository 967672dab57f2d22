import { expect, test } from 'vitest';
import type { SimNode } from '../../../src/harness/nodes/sim-node.ts';
import { describeLostLock, describeStall } from '../../../src/languages/go/wasm/describe-stall.ts';
import { describeWarning } from '../../../src/languages/go/wasm/describe-warning.ts';
import { conditionsOf } from '../../../src/testkit/lab-test/conditions.ts';
import { signatureOf } from '../../../src/testkit/lab-test/signature.ts';
import type { RunFailure } from '../../../src/testkit/lab-test/test-run.ts';
import { unsentFindings } from '../../../src/testkit/lab-test/unsent-fields.ts';
import { withDiagnostics } from '../../../src/testkit/lab-test/with-diagnostics.ts';
import { worded } from '../../../src/testkit/lab-test/worded.ts';

const FAILURE = { kind: 'liveness', actual: 'no answer', hint: 'its own hint', stack: '', evidence: [] } as RunFailure;
const WARNINGS = [{ ...describeWarning('labgob error: lower-case field gid of machine in RPC'), node: {} as SimNode }];

test('a warning of a program that has applied commands takes no place, and its advice follows the hint', () => {
  const { actual, hint, stack } = worded(withDiagnostics(FAILURE, WARNINGS, { commits: 30 }));
  expect({ actual, stack }).toEqual({ actual: `no answer\n${WARNINGS[0].message}`, stack: '' });
  expect(hint).toMatch(/^its own hint\nThe warning may be unrelated.*capitalize the field gid of the struct machine/);
});

test('a warning of a program that has got nothing done is a possible cause, beside the hint', () => {
  const { hint, stack } = worded(withDiagnostics(FAILURE, WARNINGS, { commits: 0 }));
  expect(hint).toMatch(/^A possible cause.*capitalize the field gid of the struct machine.*\nits own hint$/);
  expect(stack).toBe('field gid of machine');
});

test('a service that completes no operation keeps its own place, and its own hint first', () => {
  const { hint, stack } = worded(withDiagnostics(FAILURE, WARNINGS, { commits: 0, isService: true }));
  expect(stack).toBe('');
  expect(hint).toMatch(/^its own hint\nThe warning may be unrelated/);
});

test('a value that an RPC has lost is one warning, and no word or line of the failure', () => {
  const lost = describeWarning('labs warning: an RPC has lost the value of the field term of Entry');
  const diagnostics = [...WARNINGS, ...[0, 1].map((id) => ({ ...lost, node: { id } as SimNode }))];
  expect(worded(withDiagnostics(FAILURE, diagnostics, { commits: 30 }))).toEqual(FAILURE);
  expect(unsentFindings(diagnostics, { nowMs: 5, event: 2 })).toMatchObject([
    {
      reason: 'unsent field',
      message: 'an RPC has lost the value of the field term of Entry',
      hint: expect.stringContaining('capitalize the field term of the struct Entry'),
      stack: 'field term of Entry',
    },
  ]);
});

test('a lock whose owner has returned needs no long wait to be named, and changes no verdict', () => {
  const frame = (name, line) => `raft.${name}()\n\t6.824/raft/raft.go:${line}`;
  const held = `wants 2 990\n${frame('ticker', 9)}\n\nhas 1 980\n${frame('Vote', 3)}\n\n`;
  const dump = { claims: `${held}returned 0 0\n${frame('Vote', 5)}`, goroutines: '', nowMs: 1_000, isOver: false };
  expect([describeStall(dump), describeLostLock({ ...dump, claims: held })]).toEqual([undefined, undefined]);
  const failure = withDiagnostics(FAILURE, [
    { ...describeLostLock(dump), node: { id: 0, spec: { name: 'server 0' } } },
  ]);
  expect([failure.message, failure.cause]).toEqual(['server 0 is stuck: Vote returns with a lock held', undefined]);
});

test('a lost value changes neither the subject nor the signature, and a slow clock still excuses the failure', () => {
  const lost = describeWarning('labs warning: an RPC has lost the value of the field note of Args');
  const before = { ...FAILURE, property: 'agreement', subject: 3 };
  const failure = withDiagnostics(before, [{ ...lost, node: {} as SimNode }], { commits: 30 });
  expect(failure).toMatchObject({ subject: 3, unsentField: 'note' });
  expect(signatureOf(failure)).toBe(signatureOf(before));
  const faults = [{ fault: { kind: 'clock', node: 0, rate: 0.4 } }];
  expect(conditionsOf({ failure, faults, nodes: [] }, {})).toMatchObject([{ isForeign: true }]);
});

test('no clock excuses a deadlock', () => {
  const stuck = {
    kind: 'standstill',
    message: 'a lock',
    actual: '',
    hint: '',
    stack: '',
    node: { spec: { name: 'x' } },
  };
  const faults = [{ fault: { kind: 'clock', node: 0, rate: 0.4 } }];
  const failure = withDiagnostics(FAILURE, [stuck]);
  expect(conditionsOf({ failure, faults, nodes: [] }, {})).toMatchObject([{ isForeign: false }]);
});

test.each([
  ['another handler', ['Append:9']],
  ['the same line', ['Vote:3']],
  ['a call from its handler', ['persist:20', 'Vote:4']],
])('a goroutine that serves a request wants its own lock in %s', (_, frames) => {
  const message = 'a goroutine locks a mutex that it already holds';
  const stackOf = (all) => all.map((frame) => frame.replace(/(\w+):/, 'raft.$1()\n\t6.824/raft/raft.go:')).join('\n');
  const claims = `wants 1 9\n${stackOf(frames)}\n\nhas 1 5\n${stackOf(['Vote:3'])}`;
  const goroutines = `goroutine 1 [sync.Mutex.Lock]:\n${stackOf(frames)}\n6.824/labsnode.work.func1()\n\t6.824/labsnode/mailbox.go:1`;
  expect(describeStall({ claims, goroutines, isOver: true })).toMatchObject({ kind: 'standstill', message });
});
