import { expect, test } from 'vitest';
import { describeWarning } from '../../../src/harness/nodes/go/describe-warning.ts';
import type { SimNode } from '../../../src/harness/nodes/sim-node.ts';
import type { RunFailure } from '../../../src/labs/lab-test/test-run.ts';
import { withDiagnostics } from '../../../src/labs/lab-test/with-diagnostics.ts';

const FAILURE = { kind: 'liveness', actual: 'no answer', hint: 'its own hint', stack: '' } as RunFailure;
const WARNINGS = [{ ...describeWarning('labgob error: lower-case field gid of machine in RPC'), node: {} as SimNode }];

test('a warning of a program that has applied commands takes neither the place nor the hint', () => {
  const { actual, hint, stack } = withDiagnostics(FAILURE, WARNINGS, { commits: 30 });
  expect({ hint, stack }).toEqual({ hint: 'its own hint', stack: '' });
  expect(actual).toMatch(/may be unrelated.*capitalize the field gid of the struct machine/);
});

test('a warning of a program that has got nothing done is a possible cause, beside the hint', () => {
  const { hint, stack } = withDiagnostics(FAILURE, WARNINGS, { commits: 0 });
  expect(hint).toMatch(/^A possible cause.*capitalize the field gid of the struct machine.*\nits own hint$/);
  expect(stack).toBe('field gid of machine');
});

test('a service that completes no operation keeps its own place and hint', () => {
  const { hint, stack } = withDiagnostics(FAILURE, WARNINGS, { commits: 0, isService: true });
  expect({ hint, stack }).toEqual({ hint: 'its own hint', stack: '' });
});

test('a value that an RPC has lost is a possible cause, however much the program has got done', () => {
  const lost = describeWarning('labs warning: an RPC has lost the value of the field term of Entry');
  const failure = withDiagnostics(FAILURE, [...WARNINGS, { ...lost, node: {} as SimNode }], { commits: 30 });
  expect(failure).toMatchObject({ cause: 'unsent-field', subject: 'term', stack: 'field term of Entry' });
  expect(failure.hint).toMatch(/^A possible cause.*capitalize the field term of the struct Entry.*\nits own hint$/);
  expect(failure.actual).not.toContain('gid');
});
