import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { EDITION } from '../../../src/base/edition.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { findSandbox } from '../../../src/base/sandbox/find-sandbox.ts';
import { folderWith } from '../../cli/labs.ts';

const { sandbox } = findSandbox();

/** Runs `labs` where there is nothing but Node and the package: no shell, no other program, no `/proc`, no network. */
function labsAlone(folder: string, ...args: string[]): string {
  const readable = [...sandbox.libraries, process.execPath, packagePath()];
  const bare = [
    // A process that is left behind must not keep the sandbox open.
    '--die-with-parent',
    ...['--unshare-pid', '--unshare-net', '--dev', '/dev', '--clearenv', '--setenv', 'TMPDIR', folder],
    ...['--setenv', 'LD_LIBRARY_PATH', sandbox.libraries.map(dirname).join(':')],
    ...readable.flatMap((path) => ['--ro-bind', path, path]),
    ...['--bind', folder, folder, '--chdir', folder],
  ];
  try {
    const command = [process.execPath, packagePath('bin', 'labs.js'), ...args];
    return execFileSync('bwrap', [...bare, ...command], { encoding: 'utf8' });
  } catch (error) {
    return (error as { stdout: string }).stdout;
  }
}

test.skipIf(!sandbox.hasBubblewrap)('from init to explain, nothing needs another program, a shell or /proc', () => {
  const folder = folderWith({});
  expect(labsAlone(folder, 'init', '.')).toContain('labs.js test 2A');
  const token = `2A/initial-election@1v${EDITION}`;
  expect(labsAlone(folder, 'test', '2A/initial-election', '--reporter', 'list')).toContain(`labs replay ${token}`);
  expect(labsAlone(folder, 'explain', token)).toContain('no leader was elected');
  const raft = join(folder, 'raft.ts');
  const endless = 'setTimeout(() => { for (;;); }, 1);';
  writeFileSync(raft, readFileSync(raft, 'utf8').replace(/(function makeRaft[^{]*\{)/, `$1 ${endless}`));
  writeFileSync(join(folder, 'grading.config.json'), JSON.stringify({ version: 1, limits: { stepCpuMs: 500 } }));
  expect(labsAlone(folder, 'replay', token)).toMatch(/raft\.ts:\d+/);
});
