import { format } from 'node:util';
import chalk from 'chalk';
import { vi } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { main } from '../../src/cli/main.ts';
import { IdleWorkers } from '../../src/runner/execution/idle-workers.ts';
import { sharedWorkers } from '../shared-workers.ts';
import { type CliRun, labs as inOwnProcess, withoutProgress } from './labs.ts';

/** Variables that each command reads anew. A process may read any other one only once. */
const READ_ANEW = ['LABS_COURSE_SECRET', 'LABS_GO_REWRITE', 'LABS_SEED', 'GREETING'];

let previous: Promise<unknown> = Promise.resolve();

/**
 * Runs the command line in this process, one command after the other: loading it costs more than most commands. A
 * command gets a process of its own if it needs another environment, or if its workers print.
 */
export function labs(args: readonly string[], options: Parameters<typeof inOwnProcess>[1] = {}): Promise<CliRun> {
  const { cwd = packagePath(), env = {} } = options;
  const fitsHere = Object.keys(env).every((name) => READ_ANEW.includes(name));
  if (!fitsHere || args.includes('--verbose')) return inOwnProcess(args, options);
  const run = previous.then(() => runHere(args, cwd, env));
  previous = run.catch(() => {});
  return run;
}

async function runHere(args: readonly string[], cwd: string, env: Record<string, string>): Promise<CliRun> {
  const output = { stdout: '', stderr: '' };
  const keep = (stream: keyof typeof output) => (text: unknown, onWritten?: unknown) => {
    output[stream] += text;
    if (typeof onWritten === 'function') onWritten();
    return true;
  };
  const spies = [
    vi.spyOn(process.stdout, 'write').mockImplementation(keep('stdout')),
    vi.spyOn(process.stderr, 'write').mockImplementation(keep('stderr')),
    // The console of a test goes to Vitest.
    vi.spyOn(console, 'log').mockImplementation((...values) => keep('stdout')(`${format(...values)}\n`)),
    vi.spyOn(console, 'error').mockImplementation((...values) => keep('stderr')(`${format(...values)}\n`)),
    // The streams outlive the command, and would collect its listeners.
    vi.spyOn(process.stdout, 'on').mockReturnThis(),
    vi.spyOn(process.stderr, 'on').mockReturnThis(),
    vi.spyOn(IdleWorkers.prototype, 'take').mockImplementation(sharedWorkers.take),
  ];
  const before = { cwd: process.cwd(), level: chalk.level, env: { ...process.env } };
  Object.assign(process.env, env);
  chalk.level = 0;
  process.chdir(cwd);
  try {
    await main([process.execPath, packagePath('bin', 'labs.js'), ...args]);
    return { exitCode: Number(process.exitCode ?? 0), stdout: output.stdout, stderr: withoutProgress(output.stderr) };
  } finally {
    process.exitCode = undefined;
    process.chdir(before.cwd);
    chalk.level = before.level;
    for (const name of Object.keys(env)) {
      if (name in before.env) process.env[name] = before.env[name];
      else delete process.env[name];
    }
    for (const spy of spies) spy.mockRestore();
  }
}
