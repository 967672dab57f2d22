import { expect, test } from 'vitest';
import { judgeOriginal } from '../../../../src/languages/go/go-test/judge-original.ts';
import { killed } from '../../../../src/languages/go/go-test/messages.ts';
import { TestReports } from '../../../../src/languages/go/wasm/machine/test-reports.ts';

const BOUNDS = 'panic: runtime error: index out of range [3] with length 3';
const NIL = 'panic: runtime error: invalid memory address or nil pointer dereference';
const OURS = '6.5840/labsnode/labs_notes.go';
const STUDENTS = '6.5840/raft1/raft.go';
const PANIC = 'runtime/panic.go';

/** The status of a course's test whose binary ends with a panic. The files are those of its frames, innermost first. */
function statusAfter(message: string, files: readonly string[], before: readonly string[][] = []): string {
  const frames = files.map((file) => `${file === PANIC ? 'panic' : 'f'}({0x1})\n\t${file}:7 +0x1`);
  const reports = new TestReports('TestA');
  for (const words of [...before, ['panic', `${message}\n\ngoroutine 9 [running]:\n${frames.join('\n')}\n`]])
    reports.hear({ atMs: 5, event: 3 }, words);
  return judgeOriginal({ ...killed(2), report: reports.report }, { name: 'TestA', isStudents: () => false }).status;
}

test.each([
  ['in our code, which the student’s has called', BOUNDS, [OURS, STUDENTS]],
  ['in our code, and repeated by package testing', BOUNDS, ['testing/testing.go', PANIC, OURS, STUDENTS]],
  [
    'in our part of the runtime',
    'fatal error: index out of range',
    ['runtime/error.go', 'runtime/labs_costs.go', STUDENTS],
  ],
  ['at a nil that nobody can have passed', NIL, [OURS, OURS]],
])('a panic %s leaves a course’s test without a verdict', (_, message, files) => {
  expect(statusAfter(message, files)).toBe('inconclusive');
});

test.each([
  ['in the student’s code, which ours has called', BOUNDS, [STUDENTS, OURS]],
  ['that a deferred call of ours has repeated', BOUNDS, [PANIC, OURS, PANIC, STUDENTS]],
  ['in the handout’s own labrpc', BOUNDS, ['6.5840/labrpc/labrpc.go', STUDENTS]],
  ['at a nil that the student may have passed', NIL, [OURS, STUDENTS]],
  [
    'that our code raises on purpose',
    'panic: a loop without a pause has started more than 2500 goroutines',
    [OURS, STUDENTS],
  ],
])('a panic %s is the student’s', (_, message, files) => {
  expect(statusAfter(message, files)).toBe('crashed');
});

test('a panic of ours takes no earlier failure back', () => {
  expect(statusAfter(BOUNDS, [OURS], [['fail', 'TestA']])).toBe('failed');
});
