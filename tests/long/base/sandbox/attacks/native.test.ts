import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packagePath } from '../../../../../src/base/package-path.ts';
import { findSandbox } from '../../../../../src/base/sandbox/find-sandbox.ts';
import { whyNoNativeMachine } from '../../../../../src/languages/go/build/go-test/machines.ts';
import { Originals } from '../../../../../src/languages/go/build/go-test/originals.ts';
import { OriginalRunner } from '../../../../../src/languages/go/go-test/original-runner.ts';
import { folderWith } from '../../../../cli/labs.ts';
import { hasGo } from '../../../../go/has-go.ts';
import { HAS_SANDBOX } from '../../../../hostile/grade-hostile.ts';

describe.skipIf(!hasGo() || !HAS_SANDBOX || whyNoNativeMachine())('native code in the sandbox', () => {
  const { sandbox } = findSandbox();
  const top = folderWith({});
  const server = createServer((socket) => socket.destroy());
  const build = (...more: string[]) =>
    Originals.build({ top, folder: 'guards', machine: 'native', studentFiles: ['guards/work.go', ...more] });
  let built: Originals;

  function run(name: string, { hasRealClock = false, cpuS = 60 } = {}) {
    const runner = new OriginalRunner({ sandbox, limits: { memoryMb: 128, cpuS } });
    return runner.run(built, { name, seed: 1, hasRealClock, timeoutMs: 3e6 }).finally(() => runner.close());
  }

  beforeAll(async () => {
    cpSync(packagePath('tests', 'go', 'native'), top, { recursive: true });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    writeFileSync(join(top, 'guards', 'address.txt'), `127.0.0.1:${server.address().port}`);
    built = await build();
  });
  afterAll(() => server.close());

  test.each(['TestDescriptors', 'TestChild'])('forged reports pass no test: %s', async (name) => {
    const { failure, prints } = await run(name);
    expect(failure?.message).toBe(`the program exited with code 0 before the end of ${name}`);
    if (name === 'TestChild') expect(prints.map(({ text }) => text)).toContain('written: true\n');
  });

  test('the student’s files are in reach, but no hidden source, binary, clock or /proc', async () => {
    expect((await run('TestReach')).failure).toBe(null);
  });

  test('there is no network, on the real clock either', async () => {
    expect((await run('TestNoNetwork', { hasRealClock: true })).failure).toBe(null);
  });

  test('the limits bind all processes together', async () => {
    expect((await run('TestMemory')).status).toBe('oom');
    expect((await run('TestCPU', { cpuS: 1 })).failure?.cause).toBe('cpu-limit');
  });

  test('a daemon in a session of its own ends with the test', async () => {
    expect((await run('TestDaemon')).failure).toBe(null);
    const found = () =>
      spawnSync('sh', ['-c', 'grep -lzx "98765[4]" /proc/[0-9]*/cmdline'], { encoding: 'utf8' }).stdout;
    await expect.poll(found).toBe('');
  });

  test('without bubblewrap, native code is refused', async () => {
    const request = {
      top,
      folder: 'guards',
      machine: 'native',
      sandbox: { ...sandbox, hasBubblewrap: false },
    } as const;
    await expect(Originals.build(request)).rejects.toMatchObject({ code: 'no-machine' });
  });

  test('raw system calls and dumps of the heap get no verdict', async () => {
    const text =
      'package guards\nimport ("runtime/debug"; "syscall")\nvar _, _ = syscall.RawSyscall6, debug.WriteHeapDump\n';
    writeFileSync(join(top, 'guards', 'raw.go'), `//go:build netgo\n\n${text}`);
    await expect(build('guards/raw.go')).rejects.toMatchObject({
      code: 'unguarded-code',
      places: [{ text: 'it uses syscall.RawSyscall6' }, { text: 'it uses runtime/debug.WriteHeapDump' }],
    });
  });
});
