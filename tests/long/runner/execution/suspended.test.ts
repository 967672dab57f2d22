import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { PROGRESS, REAL_TIME_FACTOR } from '../../../../src/runner/execution/messages.ts';
import { folderWith } from '../../../cli/labs.ts';

const STEP_MS = 1_000;

/** A process with a watchdog that stops itself in a long step. Its own timers keep the step short on a busy machine. */
const WATCHED = `
const progress = new Int32Array(new SharedArrayBuffer(64));
progress[${PROGRESS.isRunning}] = 1;
const workerData = { progress, stepCpuMs: ${STEP_MS}, cpuS: 100, isIsolated: false, parentPid: process.ppid };
new (require('node:worker_threads').Worker)(process.argv[2], { workerData }).on('online', () => setTimeout(() => {
  require('node:fs').writeSync(1, 'stops');
  process.kill(process.pid, 'SIGSTOP');
  setTimeout(() => process.exit(0), ${1.5 * STEP_MS});
}, ${STEP_MS}));
`;

test.skipIf(process.platform === 'win32')('the time after Ctrl-Z does not count against a step', async () => {
  const script = join(folderWith({ 'watched.cjs': WATCHED }), 'watched.cjs');
  const child = spawn(process.execPath, [script, packagePath('src/runner/execution/watchdog.ts')]);
  const ended = once(child, 'exit');
  await once(child.stdout, 'data');
  await sleep(REAL_TIME_FACTOR * STEP_MS);
  // The first signal may arrive before the process has stopped.
  const waking = setInterval(() => child.kill('SIGCONT'), 100);
  await ended.finally(() => clearInterval(waking));
  expect(await ended).toEqual([0, null]);
});
