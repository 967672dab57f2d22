import { format } from 'node:util';
import chalk from 'chalk';
import { vi } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { main } from '../../src/cli/main.ts';
import { type CliRun, labs as inOwnProcess } from './labs.ts';

let previous: Promise<unknown> = Promise.resolve();

/**
 * Runs the command line in this process, one command after the other: loading it costs more than most commands. A
 * command gets a process of its own if it needs another environment, or if its workers print.
 */
export function labs(args: readonly string[], options: Parameters<typeof inOwnProcess>[1] = {}): Promise<CliRun> {
  const { cwd = packagePath(), ...others } = options;
  if (Object.keys(others).length > 0 || args.includes('--verbose')) return inOwnProcess(args, options);
  const run = previous.then(() => runHere(args, cwd));
  previous = run.catch(() => {});
  return run;
}

async function runHere(args: readonly string[], cwd: string): Promise<CliRun> {
  const output = { stdout: '', stderr: '' };
  const keep = (stream: keyof typeof output) => (text: unknown) => {
    output[stream] += text;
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
  ];
  const before = { cwd: process.cwd(), level: chalk.level };
  chalk.level = 0;
  process.chdir(cwd);
  try {
    await main([process.execPath, packagePath('bin', 'labs.js'), ...args]);
    return { exitCode: Number(process.exitCode ?? 0), ...output };
  } finally {
    process.exitCode = undefined;
    process.chdir(before.cwd);
    chalk.level = before.level;
    for (const spy of spies) spy.mockRestore();
  }
}
