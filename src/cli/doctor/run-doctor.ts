import { availableParallelism, totalmem } from 'node:os';
import chalk from 'chalk';
import { EXIT } from '../../base/exit-code.ts';
import { packagePath } from '../../base/package-path.ts';
import { wrapText } from '../../base/wrap-text.ts';
import { describeMissing } from '../../execution/isolation.ts';
import { preludeSource } from '../../harness/nodes/prelude-source.ts';
import { synchronousDrain } from '../../harness/simulation/drain.ts';
import { openConfig } from '../../plan/open-config.ts';
import { findSandbox } from '../../sandbox/find-sandbox.ts';
import { openCache } from '../../submission/cache.ts';
import { oldNodeWarning } from '../node-support.ts';
import { windowColumns } from '../window-columns.ts';
import type { Check } from './check.ts';
import { checkGo, checkGoMachine, hasGoCodeNearby, untriedGo } from './check-go.ts';

export interface DoctorOptions {
  json?: boolean;
  /** True to try Go, even without any Go code nearby. */
  go?: boolean;
}

/** `labs doctor` lists the features that this computer has and lacks. The exit code is 2 when tests cannot run here. */
export async function runDoctor({ json, go }: DoctorOptions): Promise<{ text: string; exitCode: number }> {
  const needsGo = go === true || hasGoCodeNearby();
  // Scripts find the same checks in every folder.
  const untried = (name: string) => (json ? [untriedGo(name)] : []);
  const checks = [
    nodeVersion(),
    await microtaskDrain(),
    attempt('prelude', () => {
      preludeSource();
      return packagePath('dist', 'prelude.js');
    }),
    attempt('cache', openCache),
    await bundler(),
    config(),
    sandbox(),
    ...(needsGo ? [await checkGo()] : untried('go')),
    computer(),
    ...(needsGo ? [checkGoMachine()] : untried('go tests')),
  ];
  const exitCode = checks.some(({ state }) => state === 'bad') ? EXIT.usage : EXIT.passed;
  if (json) return { text: `${JSON.stringify({ version: 1, checks }, null, 2)}\n`, exitCode };
  const paint = { good: chalk.green('good'), poor: chalk.yellow('poor'), bad: chalk.red('bad ') };
  const line = ({ name, state, detail }: Check) =>
    `${wrapText(`${paint[state]}  ${name.padEnd(18)} `, detail, windowColumns(), 25)}\n`;
  return {
    text: checks.map(line).join(''),
    exitCode,
  };
}

function nodeVersion(): Check {
  const detail = `${process.versions.node} (needed: 20.19 or newer)`;
  const warning = oldNodeWarning(process.versions.node, new Date());
  // Tests work all the same, so a student has nothing to mend.
  return { name: 'node', state: 'good', detail: warning === undefined ? detail : `${detail}. ${warning}` };
}

async function microtaskDrain(): Promise<Check> {
  const works = await new Promise<boolean>((resolve) => {
    setImmediate(() => resolve(synchronousDrain() !== undefined));
  });
  return works
    ? { name: 'speed', state: 'good', detail: 'this version of Node runs the simulation at full speed' }
    : {
        name: 'speed',
        state: 'poor',
        detail:
          'this version of Node cannot drain microtasks synchronously: tests give the same results, but take several times as long',
      };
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
    const loaded = openConfig();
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
