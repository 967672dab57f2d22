import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { expect } from 'vitest';
import { parse } from 'yaml';
import { folderWith } from '../cli/labs.ts';
import { git, reportsIn } from './repository.ts';

type Values = Record<string, string>;

interface Step {
  id?: string;
  if?: string;
  uses?: string;
  run?: string;
  with?: Values;
  env?: Values;
}

/** The few operators of our workflow mean the same in JavaScript. */
function filled(text: string, contexts: object): string {
  return String(text).replaceAll(/\$\{\{(.*?)\}\}/g, (_, expression: string) =>
    String(runInNewContext(expression.replaceAll(/\.([\w-]+)/g, '?.["$1"]'), { ...contexts }) ?? ''),
  );
}

function allFilled(values: Values | undefined, contexts: object): Values {
  return Object.fromEntries(Object.entries(values ?? {}).map(([name, text]) => [name, filled(text, contexts)]));
}

/**
 * Runs the steps of a repository's workflow for one event, as GitHub would for a fork: in a fresh clone, and without secrets. Of
 * our action it runs only the steps that fetch the base and that test, since the others set up the runner.
 */
export function runWorkflow(origin: string, github: { event_name: string; sha: string; event: object }) {
  const { on, jobs } = parse(git(origin, 'show', `${github.sha}:.github/workflows/labs.yml`));
  expect(on).toHaveProperty(github.event_name);
  const cwd = folderWith({});
  const summaryPath = join(folderWith({}), 'summary');
  const contexts = { github, vars: { LABS_REPOSITORY: '' }, env: allFilled(jobs.labs.env, { github }) };
  const runner = {
    CI: 'true',
    GITHUB_ACTIONS: 'true',
    GITHUB_WORKSPACE: cwd,
    GITHUB_STEP_SUMMARY: summaryPath,
    GITHUB_OUTPUT: `${summaryPath}-output`,
    RUNNER_TEMP: folderWith({}),
    // The submodules of the tests are local.
    GIT_ALLOW_PROTOCOL: 'file',
    NODE_EXTRA_CA_CERTS: process.env.NPM_EXTRA_CA_CERTS,
    npm_config_prefer_offline: 'true',
  };
  const bash = (script: string, env: Values = {}) =>
    spawnSync('bash', ['--norc', '-eo', 'pipefail', '-c', script], {
      cwd,
      encoding: 'utf8',
      env: { ...process.env, ...runner, ...contexts.env, ...env },
    });
  for (const step of jobs.labs.steps as Step[]) {
    if (filled(step.if ?? '', contexts) === 'false') continue;
    const given = allFilled(step.with, contexts);
    if (step.run !== undefined) {
      const { status, stderr } = bash(step.run);
      expect(status, stderr).toBe(0);
    } else if (step.uses?.startsWith('actions/checkout@')) {
      const depth = given['fetch-depth'] ?? '1';
      git(cwd, 'init');
      git(cwd, 'fetch', ...(depth === '0' ? [] : ['--depth', depth]), origin, github.sha);
      git(cwd, 'checkout', '--detach', github.sha);
      if (given.submodules) git(cwd, 'submodule', 'update', '--init', '--recursive');
    } else {
      const path = join(cwd, `${step.uses}`);
      const action = parse(readFileSync(join(path, 'action.yml'), 'utf8'));
      expect(Object.keys(action.inputs)).toEqual(expect.arrayContaining(Object.keys(given)));
      const fetching = action.runs.steps.find(({ id }: Step) => id === 'base');
      const fetched = given.base ? bash(fetching.run, allFilled(fetching.env, { inputs: given })) : undefined;
      expect(fetched?.status ?? 0, fetched?.stderr).toBe(0);
      const { run, env } = action.runs.steps.find(({ id }: Step) => id === 'labs');
      const { status, stdout, stderr } = bash(run, { ...allFilled(env, { inputs: given }), GITHUB_ACTION_PATH: path });
      expect(status, stderr).toBeLessThan(2);
      const summary = readFileSync(summaryPath, 'utf8');
      return { ...reportsIn(join(cwd, 'labs-report')), exitCode: status, stdout, summary, cwd };
    }
  }
  throw new Error('the workflow has not used the action');
}
