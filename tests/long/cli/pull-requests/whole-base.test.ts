import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith } from '../../../cli/labs.ts';
import { commit, git, judged, requiring, VOTES_TWICE, withRaft } from '../../../pull-requests/repository.ts';
import { runWorkflow } from '../../../pull-requests/run-workflow.ts';

const FAILING = '2A/two-candidates';
const SCENARIO = `import { scenario } from 'labs/scenario';
scenario('raft/election/staff', async (cluster) => { await cluster.leader(); });`;
const START = 'server.electionTimer.restart();';
const BUG = { 'raft.ts': [START, `throw new Error('bug');\n${START}`] };
const importing = (name: string) => ({ 'raft.ts': ['import { Server }', `import '${name}';\nimport { Server }`] });

function withSubmodule(cwd: string, path: string, files: Record<string, string>): string {
  git(cwd, 'submodule', 'add', commit(folderWith(files)), path);
  return commit(cwd);
}

/** A clone of the repository in which the submodule is removed, but not yet in a commit. */
function freshCloneWithout(origin: string, path: string): string {
  const cwd = folderWith({});
  git(cwd, 'clone', '--no-local', origin, '.');
  git(cwd, 'rm', path);
  return cwd;
}

describe('a change that removes a submodule', () => {
  const withScenarios = (cwd = withRaft()) =>
    withSubmodule(commit(cwd, requiring(['2A'], { suite: 'course' })), 'scenarios', { 'a.scenario.ts': SCENARIO });

  it('is judged by the scenarios in it, also by the workflow in a fresh clone', async () => {
    const cwd = folderWith({});
    await labs(['init', cwd]);
    git(withScenarios(withRaft(cwd)), 'rm', 'scenarios');
    const here = await judged(cwd, BUG);
    const there = runWorkflow(cwd, { event_name: 'pull_request', sha: git(cwd, 'rev-parse', 'HEAD'), event: {} });
    for (const { exitCode, ages, weakened } of [here, there]) {
      expect([exitCode, ages]).toEqual([1, expect.objectContaining({ '2A/staff': expect.any(String) })]);
      expect(weakened).toContain('2A/staff: no longer required');
    }
  });

  it('stops the command if a scenario imports from it, and the clone lacks it', async () => {
    const origin = commit(withRaft(), { ...requiring(['2A']), 'a.scenario.ts': `import './lib/a.ts';\n${SCENARIO}` });
    const { exitCode, stderr } = await judged(
      freshCloneWithout(withSubmodule(origin, 'lib', { 'a.ts': '' }), 'lib'),
      {},
    );
    expect([exitCode, stderr]).toEqual([2, expect.stringMatching(/lib is a submodule.*git fetch/s)]);
  });

  it('stops the command if a failure cannot be compared without its code', async () => {
    const origin = commit(withRaft(), { ...requiring([FAILING]), ...importing('./lib/a.ts') });
    withSubmodule(origin, 'lib', { 'a.ts': '' });
    const inlined = { 'lib/a.ts': '' };
    expect((await judged(freshCloneWithout(origin, 'lib'), inlined)).exitCode).toBe(0);
    const { exitCode, stderr } = await judged(freshCloneWithout(origin, 'lib'), { ...inlined, ...VOTES_TWICE });
    expect([exitCode, stderr]).toEqual([2, expect.stringMatching(/lib is a submodule.*git fetch/s)]);
  });
});

it('a scenario outside the repository is not missed on the base if the change no longer names it', async () => {
  const cwd = withRaft(join(folderWith({ 'staff/a.scenario.ts': SCENARIO }), 'clone'));
  commit(cwd, requiring(['2A'], { suite: 'course', scenarios: [{ file: '../staff/a.scenario.ts', points: 1 }] }));
  const { stdout, stderr } = await judged(cwd, requiring(['2A'], { suite: 'course' }));
  expect(stdout + stderr).not.toContain('no such file');
  expect(stdout).toMatch(/2A\/staff|a\.scenario\.ts/);
});

it.each([
  ['npm', '*', {}],
  ['pnpm@10', 'workspace:*', { 'pnpm-workspace.yaml': 'packages: [packages/*]' }],
  ['yarn@1', '*', {}],
  ['yarn@4', 'workspace:*', {}],
])('a regression in a workspace’s package is new with %s', async (manager, range, files) => {
  const packageManager = { 'pnpm@10': 'pnpm@10.18.0', 'yarn@1': 'yarn@1.22.22', 'yarn@4': 'yarn@4.9.2' }[manager];
  const top = {
    private: true,
    packageManager,
    workspaces: ['packages/*'],
    dependencies: { store: range, ms: '2.0.0' },
  };
  const scripts = { postinstall: 'exit 1' };
  const cwd = commit(withRaft(), {
    ...requiring(['2A/initial-election']),
    ...importing('store'),
    ...files,
    '.gitignore': 'node_modules\n.yarn',
    'package.json': JSON.stringify({ ...top, scripts }),
    'packages/store/package.json': JSON.stringify({ name: 'store', version: '1.0.0', dependencies: { ms: '2.1.3' } }),
    // Only the package's own version of ms takes negative times.
    'packages/store/index.js': "import ms from 'ms';\nif (ms('-1s') !== -1000) throw new Error('bug');",
  });
  const env = { ...process.env, CI: 'true', NODE_EXTRA_CA_CERTS: process.env.NPM_EXTRA_CA_CERTS };
  execFileSync('bash', [packagePath('templates', 'install-packages.sh')], { cwd, env, stdio: 'pipe' });
  const job = await judged(commit(cwd), { 'packages/store/index.js': ['!==', '==='] });
  expect(job, job.stdout).toMatchObject({ exitCode: 1, ages: { '2A/initial-election': 'new' } });
});
