import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { type CommandOptions, flagsOf } from './command-options.ts';
import { startProgram } from './start-program.ts';

/** Except for `cwd` and `signal`, these are the options of `labs test` with the same names. */
export interface RunTestsOptions extends CommandOptions {
  /** Stops the tests. `runTests` then rejects with the signal's reason. */
  signal?: AbortSignal;
}

/** The main fields of the JSON report. `report.schema.json` describes all of them. */
export interface Report {
  version: 1;
  summary: { passed: number; failed: number; skipped: number; points: number; earned: number; bonus?: number };
  parts: { id: string; title: string; points: number; earned: number; bonus?: number; tests: ReportedRun[] }[];
}

/** One test with one seed. */
export interface ReportedRun {
  id: string;
  title: string;
  seed: number;
  /** Such as `passed`, `failed`, or `inconclusive` for a run without a verdict. */
  status: string;
  digest: string;
  failure: {
    property: string;
    message: string;
    expected: string;
    actual: string;
    hint?: string;
    replay: string;
  } | null;
}

export interface TestResult extends Report {
  /** That of `labs test`, which is 0 only if every test has passed. */
  exitCode: number;
  /** The report for people, with the explanations and the replay commands. */
  text: string;
}

/**
 * Runs `labs test`, and returns its JSON report.
 *
 * @param names parts, tests, or files of scenarios.
 * @throws if the tests cannot run: a name is unknown, a scenario does not load, or the code does not build.
 */
export async function runTests(names: string | readonly string[], options: RunTestsOptions = {}): Promise<TestResult> {
  const { signal, ...others } = options;
  if (signal !== undefined && typeof signal?.throwIfAborted !== 'function')
    throw new TypeError(`runTests expects an AbortSignal as its signal, but got ${String(signal)}`);
  const flags = flagsOf('runTests', others, ['signal']);
  const folder = await mkdtemp(join(tmpdir(), 'labs-report-'));
  try {
    const file = join(folder, 'report.json');
    const args = ['test', '--no-color', '--no-background', `--report=json=${file}`, ...flags, '--', names].flat();
    signal?.throwIfAborted();
    const { child, stop } = startProgram('bin/labs.js', args, { cwd: options.cwd });
    signal?.addEventListener('abort', stop);
    const [text, errors, [exitCode]] = await Promise.all([
      readText(child.stdout),
      readText(child.stderr),
      once(child, 'close'),
    ]).finally(() => signal?.removeEventListener('abort', stop));
    signal?.throwIfAborted();
    const json = await readFile(file, 'utf8').catch(() => '');
    if (json === '' || exitCode === 2) throw new Error(`labs could not run the tests:\n${errors}${text}`.trim());
    const report = JSON.parse(json) as Report;
    return { ...report, exitCode, text: text + replayLines(report) };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** One for each failing test. A plain `labs explain` would show only the last of several calls. */
function replayLines({ parts }: Report): string {
  const lines = new Map<string, string>();
  for (const { id, failure } of parts.flatMap(({ tests }) => tests))
    if (failure?.replay && !lines.has(id)) lines.set(id, `replay: ${failure.replay}\n`);
  return [...lines.values()].join('');
}
