import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { actionOutputs } from '../../../bench/action-outputs.mjs';
import { packagePath } from '../../../src/base/package-path.ts';
import { folderWith, raftModule } from '../../cli/labs.ts';

interface Step {
  id?: string;
  name?: string;
  uses?: string;
  run?: string;
  if?: string;
  env?: Record<string, string>;
  shell?: string;
  'continue-on-error'?: boolean;
  with?: Record<string, string>;
}

interface Action {
  inputs: Record<string, { default: string }>;
  outputs: Record<string, { value: string }>;
  runs: { using: string; steps: Step[] };
}

const ACTION = parse(readFileSync(packagePath('action.yml'), 'utf8')) as Action;
const WORKFLOW = parse(
  readFileSync(packagePath('templates', 'workspace', '.github', 'workflows', 'labs.yml'), 'utf8'),
) as { jobs: { labs: { steps: Step[] } } };

describe('action.yml', () => {
  it('is a composite action whose scripts name their shell and have no expression in them', () => {
    expect(ACTION.runs.using).toBe('composite');
    const scripts = ACTION.runs.steps.filter(({ run }) => run !== undefined);
    expect(scripts.map(({ shell }) => shell)).toEqual(['bash', 'bash', 'bash', 'bash', 'bash']);
    // An input in a script would allow code to be injected.
    expect(scripts.filter(({ run }) => run?.includes('${{'))).toEqual([]);
  });

  it('uses only inputs that it has, and outputs of a step that it has', () => {
    const text = readFileSync(packagePath('action.yml'), 'utf8');
    const used = new Set([...text.matchAll(/\binputs\.([\w-]+)/g)].map(([, name]) => name));
    expect([...used].sort()).toEqual(Object.keys(ACTION.inputs).sort());
    const steps = Object.values(ACTION.outputs).map(({ value }) => /steps\.(\w+)\./.exec(value)?.[1]);
    expect(steps.every((id) => ACTION.runs.steps.some((step) => step.id === id))).toBe(true);
  });

  it('runs labs ci in the workspace, with the exit code and the reports of the submission', () => {
    const step = ACTION.runs.steps.find(({ id }) => id === 'labs') as Step;
    const workspace = folderWith({
      'raft.ts': raftModule('throw new Error(`no Raft yet`);'),
      'grading.config.json': '{"version": 1, "ci": {"parts": ["2A"]}}',
      output: '',
      summary: '',
    });
    const inputs = {
      ...Object.fromEntries(Object.entries(ACTION.inputs).map(([name, input]) => [name, input.default])),
    };
    inputs.seeds = '2';
    inputs.arguments = '--reports elsewhere';
    const env = Object.fromEntries(
      Object.entries(step.env ?? {}).map(([name, value]) => [
        name,
        value.replace(/\$\{\{ inputs\.([\w-]+) \}\}/, (_, input) => inputs[input] as string),
      ]),
    );
    const { status, stdout } = spawnSync(
      'bash',
      ['--noprofile', '--norc', '-eo', 'pipefail', '-c', step.run as string],
      {
        cwd: workspace,
        encoding: 'utf8',
        env: {
          PATH: process.env.PATH,
          ...env,
          GITHUB_ACTIONS: 'true',
          GITHUB_WORKSPACE: workspace,
          GITHUB_ACTION_PATH: packagePath(),
          GITHUB_OUTPUT: join(workspace, 'output'),
          GITHUB_STEP_SUMMARY: join(workspace, 'summary'),
        },
      },
    );
    expect(status).toBe(1);
    expect(stdout).toMatch(/^::remove-matcher owner=go::\n/);
    expect(stdout).toContain(
      '::error file=raft.ts,line=3,col=9,title=2A/initial-election and 9 more tests (costs 13 points)::',
    );
    const lines = readFileSync(join(workspace, 'output'), 'utf8').trimEnd().split('\n');
    const outputs = Object.fromEntries(lines.map((line) => line.split('=')));
    const filled = (text = '') =>
      text.replaceAll(/\$\{\{ (?:inputs\.(\w+)|steps\.labs\.outputs\.(\w+)) \}\}/g, (_, input, output) =>
        input ? inputs[input] : outputs[output],
      );
    const handedOn = Object.entries(ACTION.outputs).map(([name, { value }]) => [name, filled(value)]);
    expect(Object.fromEntries(handedOn)).toMatchObject({ earned: '0', points: '13', passed: '0', failed: '10' });
    expect(readFileSync(join(workspace, 'summary'), 'utf8')).toContain('## labs: 0 of 13 points');
    const [kept, spare] = ACTION.runs.steps.slice(-2) as [Step, Step];
    for (const upload of [kept, spare]) {
      expect(existsSync(join(filled(upload.with?.path), 'junit.xml'))).toBe(true);
      expect(upload.if).toContain('always()');
    }
    // A second use in a workflow finds the name taken.
    expect([filled(kept.with?.name), kept['continue-on-error']]).toEqual(['labs-report', true]);
    expect(spare.if).toContain(`steps.${kept.id}.outcome == 'failure'`);
    expect(filled(spare.with?.name)).toMatch(/^labs-report-[\da-f]{8}$/);
  });
});

it.each([
  ['github-hosted', 'sudo sysctl -qw kernel.apparmor_restrict_unprivileged_userns=0\n'],
  ['self-hosted', ''],
])('the action allows namespaces only on a runner of GitHub, and goes on if it cannot: %s', (runner, calls) => {
  const { run } = ACTION.runs.steps.find(({ name }) => name === 'Install labs') as Step;
  const standIns = 'sudo() { echo sudo "$@"; false; }; npm() { echo npm "$@"; }; bwrap() { :; }';
  const env = { PATH: process.env.PATH, RUNNER_ENVIRONMENT: runner, GITHUB_ACTION_PATH: packagePath() };
  expect(execFileSync('bash', ['--norc', '-ec', `${standIns}\n${run}`], { encoding: 'utf8', env })).toBe(calls);
});

describe('the action’s cache', () => {
  const tools = (bwrap: string) => `go() { echo 'go1.27.3 X:a,b'; }; prlimit() { :; }; bwrap() { ${bwrap}; }`;

  it('belongs to one Go and one build of labs, and has nothing that was made from the tested code', () => {
    const { key, paths } = actionOutputs('cache', { XDG_CACHE_HOME: '/a b' }, tools('true'));
    expect(key).toMatch(/^labs-X64-go1\.27\.3-[\da-f]{64}-$/);
    expect(paths.replaceAll('/a b/labs/go-', '').split('\n').join(' ')).toBe(
      'packages downloads modules module-packages library-* imports-* prepare-* probe-* host-probe-*',
    );
  });

  it('is not used without the sandbox', () => {
    expect(actionOutputs('cache', {}, tools('false'))).toEqual({});
  });

  it('gets a new key for a further library, but not for another build', () => {
    const keyOf = (files: Record<string, string>) =>
      actionOutputs('compiled', { CACHE_KEY: 'labs-', CACHE_FOLDER: folderWith(files) }).key;
    const library = { 'go-packages/a/digests': '' };
    expect(keyOf({})).toBeUndefined();
    expect(keyOf(library)).toMatch(/^labs-[\da-f]{16}$/);
    expect(keyOf({ ...library, 'go-1-2.elf': '' })).toBe(keyOf(library));
    expect(keyOf({ ...library, 'go-packages/b/digests': '' })).not.toBe(keyOf(library));
  });
});

describe('the workflow of a workspace', () => {
  it('uses the workspace’s own copy of labs, unless the course names a repository', () => {
    const [own, checkout, course] = WORKFLOW.jobs.labs.steps.slice(2) as [Step, Step, Step];
    expect([own.if, own.uses]).toEqual([
      expect.stringContaining("LABS_REPOSITORY == ''"),
      './.labs/node_modules/labs-6824',
    ]);
    for (const step of [checkout, course]) expect(step.if).toContain("LABS_REPOSITORY != ''");
    expect(checkout.with?.token).toContain('secrets.LABS_TOKEN');
    expect(course.uses).toBe(`./${checkout.with?.path}`);
  });
});

it.each([
  ['a push', {}, 'ci'],
  ['a merge request', { IID: '1', DIFF_BASE_SHA: 'old', TARGET_BRANCH_SHA: '' }, 'ci --base=old'],
  ['a merge train', { IID: '1', DIFF_BASE_SHA: 'old', TARGET_BRANCH_SHA: 'tip' }, 'ci --base=tip'],
  ['a merge request without a base, which labs refuses', { IID: '1' }, 'ci --base='],
])('the recipe for GitLab passes the base of %s', (_, variables, command) => {
  const page = readFileSync(packagePath('docs', 'guide', 'pull-requests.md'), 'utf8');
  const { script } = parse(`${/```yaml(.*?)```/s.exec(page)?.[1]}`).labs;
  const settings = Object.entries(variables).map(([name, value]) => `CI_MERGE_REQUEST_${name}=${value}`);
  const lines = [
    'npm() { :; }',
    'bash() { :; }',
    '.labs/node_modules/.bin/labs() { echo "$@"; }',
    ...settings,
    ...script,
  ];
  const options = { encoding: 'utf8', env: { PATH: process.env.PATH } } as const;
  expect(execFileSync('bash', ['--norc', '-ec', lines.join('\n')], options)).toBe(`${command}\n`);
});

it('the scripts for other systems are sound shell', () => {
  for (const path of [
    'gradescope/setup.sh',
    'gradescope/run_autograder',
    'autolab/grade.sh',
    'warm-up.sh',
    'install-packages.sh',
  ]) {
    execFileSync('bash', ['-n', packagePath('templates', ...path.split('/'))]);
  }
  expect(existsSync(packagePath('templates', 'autolab', 'autograde-Makefile'))).toBe(true);
});
