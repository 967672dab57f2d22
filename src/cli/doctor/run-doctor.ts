import { existsSync } from 'node:fs';
import { availableParallelism, totalmem } from 'node:os';
import chalk from 'chalk';
import { EXIT, LabsError, orError } from '../../base/errors.ts';
import { packagePath } from '../../base/package-path.ts';
import { findSandbox } from '../../base/sandbox/find-sandbox.ts';
import { windowColumns } from '../../base/window-columns.ts';
import { wrapText } from '../../base/wrap-text.ts';
import { preludeSource } from '../../harness/nodes/prelude-source.ts';
import { synchronousDrain } from '../../harness/simulation/drain.ts';
import { findSubmission } from '../../languages/find-submission.ts';
import { HANDOUTS } from '../../languages/list.ts';
import { openConfig } from '../../round/plan/open-config.ts';
import { lacksCode } from '../../round/plan/workspace.ts';
import { describeMissing } from '../../runner/execution/isolation.ts';
import { openCache } from '../../runner/submission/cache.ts';
import { handoutsBelow } from '../../runner/submission/code-folders.ts';
import { writeText } from '../lay-out-console.ts';
import { oldNodeWarning } from '../node-support.ts';
import type { Check } from './check.ts';
import { checkGo, checkGoMachine, untriedGo } from './check-go.ts';

export interface DoctorOptions {
  json?: boolean;
  /** True to try Go, even without any Go code nearby. */
  go?: boolean;
}

/** `labs doctor` lists the features that this computer has and lacks. The exit code is 2 when tests cannot run here. */
export async function runDoctor({ json, go }: DoctorOptions): Promise<number> {
  const needsGo = go === true || hasGoCodeNearby();
  // Scripts find the same checks in every folder.
  const untried = (name: string) => (json ? [untriedGo(name)] : []);
  const checks = [
    nodeVersion(),
    await microtaskDrain(),
    // Scripts know this check by the file that it reads.
    attempt(json ? 'prelude' : 'installation', () => {
      preludeSource();
      return packagePath();
    }),
    attempt('cache', openCache),
    await bundler(),
    config(),
    sandbox(),
    ...(needsGo ? [await checkGo()] : untried('go')),
    computer(),
    ...(needsGo ? [checkGoMachine()] : untried('go tests')),
  ];
  const paint = { good: chalk.green('good'), poor: chalk.yellow('poor'), bad: chalk.red('bad ') };
  const line = ({ name, state, detail }: Check) =>
    `${wrapText(`${paint[state]}  ${name.padEnd(18)} `, detail, windowColumns(), 25)}\n`;
  if (json) process.stdout.write(`${JSON.stringify({ version: 1, checks }, null, 2)}\n`);
  else writeText(checks.map(line).join(''));
  return checks.some(({ state }) => state === 'bad') ? EXIT.usage : EXIT.passed;
}

function nodeVersion(): Check {
  const detail = `${process.versions.node} (needed: 26 or newer)`;
  const warning = oldNodeWarning(process.versions.node, new Date());
  // Tests work all the same, so a student has nothing to mend.
  return { name: 'node', state: 'good', detail: warning === undefined ? detail : `${detail}. ${warning}` };
}

async function microtaskDrain(): Promise<Check> {
  const works = await new Promise<boolean>((resolve) => {
    setImmediate(() => resolve(synchronousDrain() !== undefined));
  });
  if (works) return { name: 'speed', state: 'good', detail: 'this version of Node runs the simulation at full speed' };
  const detail =
    'this version of Node cannot drain microtasks synchronously: tests give the same results, but take several times as long';
  return { name: 'speed', state: 'poor', detail };
}

async function bundler(): Promise<Check> {
  try {
    const esbuild = await import('esbuild');
    await esbuild.transform('let x: number', { loader: 'ts' });
    return { name: 'esbuild', state: 'good', detail: esbuild.version };
  } catch (error) {
    return { name: 'esbuild', state: 'bad', detail: `${(error as Error).message}; reinstall labs on this computer` };
  }
}

/** The check for the sandbox, which nobody needs for their own code. */
function sandbox(): Check {
  const { missing } = findSandbox();
  if (missing.length === 0)
    return { name: 'sandbox', state: 'good', detail: 'complete: bubblewrap, prlimit, Node’s permission flags' };
  const remedies = [...new Set(missing.map(({ remedy }) => `to do: ${remedy}`))].join('; ');
  return {
    name: 'sandbox',
    state: 'poor',
    detail: `needed only to grade other people’s code; ${describeMissing(missing).trim().replaceAll('\n', ';')}; ${remedies}`,
  };
}

function computer(): Check {
  const gigabytes = (totalmem() / 2 ** 30).toFixed(0);
  return { name: 'computer', state: 'good', detail: `${availableParallelism()} cores, ${gigabytes} GB of memory` };
}

function config(): Check {
  let warnings: string[] = [];
  const check = attempt('config', () => {
    const loaded = openConfig({ runsNoTest: true });
    warnings = loaded.warnings;
    return loaded.path ?? 'no grading.config.json here: default settings';
  });
  return warnings.length === 0 ? check : { ...check, state: 'poor', detail: warnings.join('\n') };
}

function attempt(name: string, check: () => string): Check {
  try {
    return { name, state: 'good', detail: check() };
  } catch (error) {
    return { name, state: 'bad', detail: (error as Error).message };
  }
}

/**
 * Tells whether the code or the config of the working directory is for Go. A folder without code of its own may have
 * Go code below it, such as a class's submissions.
 */
export function hasGoCodeNearby(): boolean {
  const config = orError(openConfig);
  // The check of the config reports its error.
  if (config instanceof LabsError) return findSubmission('.').language === 'Go' || existsSync('go.mod');
  const submission = findSubmission(config.submissionFolder, config);
  if (submission.language === 'Go' || HANDOUTS.findMit('.') !== undefined) return true;
  return lacksCode({ config, submission }) && (existsSync('go.mod') || handoutsBelow(process.cwd()).length > 0);
}
