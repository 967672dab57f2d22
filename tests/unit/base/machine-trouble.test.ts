import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { LabsError } from '../../../src/base/errors.ts';
import { machineTrouble, troubleIn } from '../../../src/base/machine-trouble.ts';
import { exhaustedMachine } from '../../../src/languages/go/build/build-error.ts';
import { unbuiltStatus } from '../../unbuilt-status.ts';

const systemError = (code: string, syscall: string) =>
  Object.assign(new Error(code), { code, syscall, path: `${tmpdir()}/gone/file` });

test.each([
  [systemError('ENOSPC', 'write'), `cannot write to ${tmpdir()}: the disk is full`, 2],
  [systemError('EDQUOT', 'write'), `cannot write to ${tmpdir()}: your quota on the disk is used up`, 2],
  [systemError('ENOSPC', 'watch'), 'this machine cannot watch any more files', 3],
  [systemError('EMFILE', 'open'), 'too many files are open', 3],
  [systemError('EAGAIN', 'spawn go'), 'this machine cannot start another process or thread', 3],
  [new RangeError('Array buffer allocation failed'), 'this machine is out of memory', 3],
])('%s is the trouble of the machine, also as the cause of another error', (cause, message, exitCode) => {
  const trouble = machineTrouble(new LabsError('build-error', 'it does not build', { cause }));
  expect(trouble).toMatchObject({ message, exitCode });
  expect(unbuiltStatus(trouble)).toBe('harness-error');
});

test.each([
  systemError('ENOENT', 'open'),
  systemError('EAGAIN', 'read'),
  new RangeError('Invalid array length'),
  'text',
])('%s is not', (error) => expect(machineTrouble(error)).toBeUndefined());

test('a full heap is no trouble of the machine, but a failed reservation is', () => {
  expect(
    troubleIn('FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory'),
  ).toBeUndefined();
  expect(troubleIn('# Fatal process OOM in Failed to reserve virtual memory')?.message).toContain('out of memory');
});

test.each(['disk quota exceeded', 'too many open files', 'cannot allocate memory'])(
  'the words "%s" of the go command cost no points, unless they quote the code',
  (words) => {
    expect(unbuiltStatus(exhaustedMachine(`compile: open $WORK/b001/_pkg_.a: ${words}`))).toBe('harness-error');
    expect(exhaustedMachine(`raft/raft.go:3:1: "${words}" is not used`)).toBeUndefined();
  },
);
