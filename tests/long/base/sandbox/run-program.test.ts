import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { findSandbox } from '../../../../src/base/sandbox/find-sandbox.ts';
import { runProgram } from '../../../../src/base/sandbox/run-program.ts';
import type { Mount, SandboxedProgram } from '../../../../src/base/sandbox/sandbox.ts';
import { folderWith } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';

const { sandbox, missing } = findSandbox();
const LIMITS = { dataMb: 1_024, cpuS: 1, fileBytes: 1_000_000, openFiles: 100 };
const RUN_LIMITS = { realMs: 60_000, outputBytes: 1_000 };

/** Runs JavaScript with Node. */
function run(code: string, mounts: readonly Mount[] = []): Promise<string> {
  const program: SandboxedProgram = {
    command: [process.execPath, '-e', code],
    environment: {},
    folder: '/',
    mounts: [{ path: process.execPath, as: 'readable' }, ...mounts],
    limits: LIMITS,
  };
  return runProgram(sandbox, { ...program, ...RUN_LIMITS }, 'input').then((output) => output.toString());
}

describe.skipIf(missing.length > 0)('a program in a sandbox', () => {
  it('sees what it is shown, and writes where it may', async () => {
    const folder = folderWith({ 'read/a': 'A', 'read/hidden/b': 'B', 'write/c': 'C', 'other/d': 'D' });
    const code = `const fs = require('fs');
      const attempt = (action) => { try { return action(); } catch (error) { return error.code; } };
      const read = (path) => attempt(() => fs.readFileSync(${JSON.stringify(folder)} + path, 'utf8'));
      const write = (path) => attempt(() => fs.writeFileSync(${JSON.stringify(folder)} + path, 'changed'));
      console.log(read('/read/a'), write('/read/a'), read('/read/hidden/b'), write('/write/c'), read('/other/d'));
      console.log(fs.readFileSync(0, 'utf8'));`;
    const mounts: Mount[] = [
      { path: join(folder, 'read'), as: 'readable' },
      { path: join(folder, 'read', 'hidden'), as: 'empty' },
      { path: join(folder, 'write'), as: 'writable' },
    ];
    expect(await run(code, mounts)).toBe('A EROFS ENOENT undefined ENOENT\ninput\n');
    expect(readFileSync(join(folder, 'write', 'c'), 'utf8')).toBe('changed');
  });

  it('ends at its limits, and with its reason', async () => {
    await expect(run('for (;;);')).rejects.toThrow('used more than 1 s of CPU time');
    await expect(run('for (;;) require("fs").writeSync(1, "x".repeat(1000));')).rejects.toThrow(
      'gave more than 0.001 MB',
    );
    await expect(run('process.stderr.write("no"); process.exitCode = 3;')).rejects.toThrow(
      'ended with exit code 3: no',
    );
  });

  it.skipIf(!hasGo())('may be the toolchain of Go, with its cache', async () => {
    const folder = folderWith({
      'code/go.mod': 'module x\n',
      // A program would need Go's runtime, which takes long to compile.
      'code/x.go': 'package x\nfunc F() {}\n',
      'out/log': '',
    });
    const [root = '', cache = ''] = execFileSync('go', ['env', 'GOROOT', 'GOCACHE'], { encoding: 'utf8' }).split('\n');
    const out = join(folder, 'out', 'x.a');
    const program: SandboxedProgram = {
      command: [join(root, 'bin', 'go'), 'build', '-o', out, '.'],
      environment: { GOROOT: root, GOCACHE: cache, GOOS: 'js', GOARCH: 'wasm', HOME: '/', GOTOOLCHAIN: 'local' },
      folder: join(folder, 'code'),
      mounts: [
        { path: '/tmp', as: 'empty' },
        { path: root, as: 'readable' },
        { path: join(folder, 'code'), as: 'readable' },
        { path: cache, as: 'writable' },
        { path: dirname(out), as: 'writable' },
        { path: '/dev/null', as: 'writable' },
      ],
      limits: { dataMb: 4_096, cpuS: 200, fileBytes: 100_000_000, openFiles: 1_000 },
    };
    await runProgram(sandbox, { ...program, realMs: 300_000, outputBytes: 1_000 }, '');
    expect(existsSync(out)).toBe(true);
  });
});
