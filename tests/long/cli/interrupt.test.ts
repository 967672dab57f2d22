import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { findSandbox } from '../../../src/base/sandbox/find-sandbox.ts';
import { type CliRun, folderWith, startLabs, withoutNotes } from '../../cli/labs.ts';
import { buggyReference, commitsOldTerms, votesTwice } from '../../scenario/search/buggy.ts';

/** Runs a command in a process group of its own. When a file appears, the whole group gets SIGINT, as with Ctrl-C. */
function interrupted(args: readonly string[], cwd: string, file: string): Promise<CliRun> {
  const child = spawn(process.execPath, [packagePath('bin', 'labs.js'), ...args], {
    cwd,
    detached: true,
    env: { ...process.env, NO_COLOR: '1', NODE_OPTIONS: '' },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const output = { stdout: '', stderr: '' };
  child.stdout.setEncoding('utf8').on('data', (text) => {
    output.stdout += text;
  });
  child.stderr.setEncoding('utf8').on('data', (text) => {
    output.stderr += text;
  });
  const watch = setInterval(() => {
    if (!existsSync(join(cwd, file))) return;
    clearInterval(watch);
    process.kill(-(child.pid as number), 'SIGINT');
  }, 20);
  return new Promise((resolve) => {
    child.on('close', (exitCode) => {
      clearInterval(watch);
      resolve({ exitCode, ...output });
    });
  });
}

test('Ctrl-C ends a search for failures, which keeps what it has found', async () => {
  const cwd = folderWith({});
  const args = ['fuzz', '2A', '--course', '2022', '--events', '1000000000', '--submission', buggyReference(votesTwice)];
  const { exitCode, stdout, stderr } = await interrupted(args, cwd, 'fuzz.jsonl');
  expect(withoutNotes(stderr)).toBe('');
  expect(stdout).toMatch(/^FAIL {2}2A\/.*: server \d voted for two candidates in term \d+$/m);
  expect(stdout).toMatch(/^[\d,]+ runs, .*: [\d,]+ distinct failures, in [\d,]+ runs$/m);
  expect(exitCode).toBe(1);
  const found = readFileSync(join(cwd, 'fuzz.jsonl'), 'utf8').trim().split('\n');
  for (const line of found) expect(JSON.parse(line)).toMatchObject({ run: expect.stringMatching(/^2A\//) });
});

test('Ctrl-C ends the search for a smaller run, and the smallest one so far is told and in the file', async () => {
  const cwd = folderWith({});
  const args = ['shrink', '2C/figure-8-commit@1', '--output', 'small.json', '--runs', '100000'];
  const submission = ['--course', '2022', '--submission', buggyReference(commitsOldTerms)];
  const { exitCode, stdout, stderr } = await interrupted([...args, ...submission], cwd, 'small.json');
  expect(withoutNotes(stderr)).toBe('');
  expect(stdout).toContain('→ servers disagree about index 2: different commands were applied there');
  expect(stdout).toMatch(/^found in \d+ runs; see it with$/m);
  expect(exitCode).toBe(1);
  const file = JSON.parse(readFileSync(join(cwd, 'small.json'), 'utf8'));
  expect(file).toMatchObject({ kind: 'labs-run', test: '2C/figure-8-commit' });
});

/** The ids of all processes that this one has started, directly or not. */
function descendants(pid: number): number[] {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim().split(' ').filter(Boolean);
  return children.map(Number).flatMap((child) => [child, ...descendants(child)]);
}

test.skipIf(process.platform !== 'linux')(
  'no signal leaves a process behind, even if the code of a submission never returns',
  async () => {
    const config = { version: 1, limits: { stepCpuMs: 600_000 } };
    const submission = folderWith({
      'raft.ts': 'export function makeRaft() { for (;;); }',
      'grading.config.json': JSON.stringify(config),
    });
    const runs = (['SIGTERM', 'SIGHUP', 'SIGKILL'] as const).map(async (signal, i) => {
      const host = i === 0 ? 'vm' : 'process';
      const child = startLabs(['test', '2A', '--host', host, '--jobs', '1'], { cwd: submission });
      const pid = child.pid as number;
      // A worker, its child, and the node that bubblewrap starts in that.
      const enough = host === 'vm' ? 1 : 2 + Number(findSandbox().sandbox.hasBubblewrap);
      await expect.poll(() => descendants(pid).length).toBeGreaterThanOrEqual(enough);
      await setTimeout(2_000);
      const started = descendants(pid);
      child.kill(signal);
      await expect.poll(() => started.filter((id) => existsSync(`/proc/${id}`))).toEqual([]);
    });
    await Promise.all(runs);
  },
);
