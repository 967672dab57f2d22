import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Caps } from './caps.ts';

/**
 * @typedef {object} Outcome
 * @property {number | null} exitCode
 * @property {string} output
 * @property {object} report Vitest's.
 * @property {import('./costs.ts').Cost | undefined} cost undefined if `perf` cannot measure the CPU time here.
 * @property {string | undefined} excess the cap at which the job was killed, in words.
 */

/** A job that takes longer than this hangs. */
const TIMEOUT = ['timeout', '--kill-after=10', '30m'];

/** Every descendant of a process inherits Linux's task clock. The shell's `time` would miss most of a sandbox's work. */
const PERF = ['perf', 'stat', '--field-separator', ';', '--event', 'task-clock'];

const hasPerf = () => spawnSync(PERF[0], [...PERF.slice(1), 'true']).status === 0;

/** @type {(path: string) => string | undefined} */
const textOf = (path) => (existsSync(path) ? readFileSync(path, 'utf8') : undefined);

/**
 * @param {import('./jobs.mjs').Job} job
 * @param {string} cwd
 * @returns {Promise<Outcome>}
 */
export async function runJob({ command, isVitest }, cwd) {
  // This is the job's temporary folder. Its name is short, because the path of a socket has at most 107 bytes.
  const folder = mkdtempSync(join(tmpdir(), 'j'));
  const [log, counters, report] = ['log', 'counters', 'report.json'].map((name) => join(folder, name));
  // The job may run as another user.
  chmodSync(folder, 0o1777);
  const [program, ...args] = [
    ...TIMEOUT,
    // `perf` exits with 0 if a signal ends its command. The shell turns that signal into an exit code.
    ...(hasPerf() ? [...PERF, '--output', counters, '--', 'sh', '-c', '"$@"; exit', 'sh'] : []),
    ...command,
    ...(isVitest ? ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`] : []),
  ];
  const logFd = openSync(log, 'a');
  const child = spawn(program, args, { cwd, env: { ...process.env, TMPDIR: folder }, stdio: ['ignore', logFd, logFd] });
  using caps = new Caps(child.pid, folder);
  const cleanUp = () => {
    child.kill();
    closeSync(logFd);
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  };
  process.once('exit', cleanUp);
  try {
    const [exitCode] = await once(child, 'exit');
    const cpuNs = textOf(counters)?.match(/;task-clock[^;]*;(\d+)/)?.[1];
    return {
      exitCode,
      output: textOf(log),
      cost: cpuNs === undefined ? undefined : { cpuS: Math.ceil(cpuNs / 1e9), ...caps.peak },
      excess: caps.excess,
      report: JSON.parse(textOf(report) || '{}'),
    };
  } finally {
    process.off('exit', cleanUp);
    cleanUp();
  }
}
