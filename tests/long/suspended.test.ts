import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { PROGRESS, REAL_TIME_FACTOR } from '../../src/execution/messages.ts';
import { folderWith } from '../cli/labs.ts';

const STEP_MS = 1_000;

/** A process with a watchdog, in a step that lasts until its input ends. */
const WATCHED = `
const progress = new Int32Array(new SharedArrayBuffer(64));
progress[${PROGRESS.isRunning}] = 1;
const workerData = { progress, stepCpuMs: ${STEP_MS}, cpuS: 100, isIsolated: false, parentPid: process.ppid };
new (require('node:worker_threads').Worker)(process.argv[2], { workerData }).on('online', () => console.log('watched'));
process.stdin.on('end', () => process.exit(0)).resume();
`;

test.skipIf(process.platform === 'win32')('the time after Ctrl-Z does not count against a step', async () => {
  const script = join(folderWith({ 'watched.cjs': WATCHED }), 'watched.cjs');
  const child = spawn(process.execPath, [script, packagePath('dist', 'execution', 'watchdog.js')]);
  const ended = once(child, 'exit');
  await once(child.stdout, 'data');
  await sleep(STEP_MS);
  child.kill('SIGSTOP');
  await sleep(REAL_TIME_FACTOR * STEP_MS);
  child.kill('SIGCONT');
  await sleep(1.5 * STEP_MS);
  child.stdin.end();
  expect(await ended).toEqual([0, null]);
});
