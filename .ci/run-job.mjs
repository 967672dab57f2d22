import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** @typedef {{ exitCode: number | null, output: string, cpuS?: number, report?: object }} Outcome */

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
 * @returns {Promise<Outcome>} without the CPU time if `perf` cannot measure it here.
 */
export async function runJob({ command, isVitest }, cwd) {
  const folder = mkdtempSync(join(tmpdir(), 'labs-ci-'));
  const [log, counters, report] = ['log', 'counters', 'report.json'].map((name) => join(folder, name));
  // The job may run as another user.
  chmodSync(folder, 0o711);
  writeFileSync(report, '');
  chmodSync(report, 0o666);
  const [program, ...args] = [
    ...TIMEOUT,
    // `perf` exits with 0 if a signal ends its command. The shell turns that signal into an exit code.
    ...(hasPerf() ? [...PERF, '--output', counters, '--', 'sh', '-c', '"$@"; exit', 'sh'] : []),
    ...command,
    ...(isVitest ? ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`] : []),
  ];
  const logFd = openSync(log, 'a');
  const child = spawn(program, args, { cwd, stdio: ['ignore', logFd, logFd] });
  const cleanUp = () => {
    child.kill();
    closeSync(logFd);
    rmSync(folder, { recursive: true, force: true });
  };
  process.once('exit', cleanUp);
  try {
    const [exitCode] = await once(child, 'exit');
    const cpuNs = textOf(counters)?.match(/;task-clock[^;]*;(\d+)/)?.[1];
    return {
      exitCode,
      output: textOf(log),
      cpuS: cpuNs === undefined ? undefined : Math.ceil(cpuNs / 1e9),
      report: JSON.parse(textOf(report) || '{}'),
    };
  } finally {
    process.off('exit', cleanUp);
    cleanUp();
  }
}
