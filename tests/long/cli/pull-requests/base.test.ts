import { execSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { changeFiles } from '../../../../bench/change-files.mjs';
import { labs } from '../../../cli/in-process.ts';
import { folderWith, reportedRuns } from '../../../cli/labs.ts';
import type { Changes } from '../../../go/changed-reference.ts';
import { commit, git, judged, reportsIn, requiring, VOTES_TWICE, withRaft } from '../../../pull-requests/repository.ts';

const FAILING = '2A/two-candidates';
const PASSING = '2A/initial-election';
const NEWLY_RED = { exitCode: 1, ages: { [FAILING]: 'new' } };
const IN_VM = ['--host', 'vm'];

const START = 'server.electionTimer.restart();';
const before = (statement: string): Changes => ({ 'raft.ts': [START, `${statement}\n${START}`] });

describe('the rules of the base', () => {
  it('are listed if the change weakens them, and keep their points', async () => {
    const cwd = commit(withRaft(), requiring(['2A'], { seeds: 2 }));
    withRaft(join(cwd, '<b>'));
    const parts = { '2A': { points: 50, tests: { [PASSING]: 50 } } };
    const weaker = { parts, suite: 'course', submission: '<b>', limits: { cpuS: 999, memoryMb: 256 } };
    const { exitCode, weakened, summary } = await judged(cwd, requiring(['2A'], weaker), ...IN_VM);
    expect(exitCode).toBe(0);
    expect(weakened).toMatchInlineSnapshot(`
      [
        "2A/initial-election: no longer run with seed 2",
        "2A/initial-election: cpuS: 999 instead of 120",
        "2A/initial-election: folder of the code: "<b>" instead of "."",
        "2A/initial-election: checks: "course" instead of the default",
        "2A/re-election, 2A/many-elections, 2A/split-votes, 2A/two-candidates, 2A/stale-leader, 2A/later-term, 2A/late-requests, 2A/one-voter, 2A/swarm: no longer required",
      ]
    `);
    expect(summary).toContain('13 of 13 points');
    expect(summary).not.toContain('<b>');
  });

  it('do not excuse a test that only the change requires', async () => {
    const cwd = commit(withRaft(), { ...requiring([PASSING]), ...VOTES_TWICE });
    const { exitCode, stdout } = await judged(cwd, requiring([FAILING]), ...IN_VM);
    expect([exitCode, stdout]).toEqual([1, expect.stringMatching(/newly required.*^1 passed, 1 failed/ms)]);
  });

  it('are the begun parts if it has no config, and nothing if it has no code', async () => {
    // This Raft does not use the persister, so 2C is not begun.
    const cwd = commit(folderWith({ 'raft.ts': 'export const makeRaft = ;' }));
    const { exitCode, weakened } = await judged(cwd, requiring(['2A']), ...IN_VM, '--seeds', '1');
    expect([exitCode, weakened]).toEqual([1, ['part 2B: no longer required']]);
    const first = await judged(withRaft(commit(folderWith({}))), requiring([PASSING]), ...IN_VM);
    expect([first.exitCode, first.weakened]).toEqual([0, []]);
  });

  it('are not guessed if its config is invalid', async () => {
    const cwd = commit(withRaft(), { 'grading.config.json': '{' });
    const { exitCode, stderr } = await judged(cwd, requiring([PASSING]));
    expect([exitCode, stderr]).toEqual([2, expect.stringContaining('cannot read the rules of the base')]);
  });

  it('may come from a config outside the repository', async () => {
    const config = join(folderWith(requiring([FAILING])), 'grading.config.json');
    const job = await judged(commit(withRaft()), VOTES_TWICE, ...IN_VM, '--config', config, '--submission', '.');
    expect(job).toMatchObject({ ...NEWLY_RED, weakened: [] });
  });

  it('hold in a subfolder, and for edits that are not committed', async () => {
    const top = folderWith({});
    const cwd = withRaft(join(top, 'my labs'));
    changeFiles(cwd, requiring([FAILING]));
    commit(top);
    changeFiles(cwd, { ...VOTES_TWICE, ...requiring([PASSING]) });
    const status = git(top, 'status', '--short', '-uno');
    const { exitCode } = await labs(['ci', '--base', 'main', ...IN_VM], { cwd });
    expect({ exitCode, ...reportsIn(join(cwd, 'labs-report')) }).toMatchObject(NEWLY_RED);
    expect(git(top, 'status', '--short', '-uno')).toBe(status);
  });
});

describe('the code of the base', () => {
  const withPackage = () =>
    commit(withRaft(), {
      ...requiring([FAILING]),
      '.gitignore': 'node_modules',
      'node_modules/tiny/index.js': 'globalThis.tiny = 1;',
      'raft.ts': ['import { Server }', "import 'tiny';\nimport { Server }"],
    });

  it('is built with the packages of the checkout', async () => {
    expect(await judged(withPackage(), VOTES_TWICE)).toMatchObject(NEWLY_RED);
  });

  it('is not blamed if it needs a package that is gone', async () => {
    const job = await judged(withPackage(), { ...VOTES_TWICE, node_modules: null, 'raft.ts': ["import 'tiny';", ''] });
    expect(job).toMatchObject({ exitCode: 1, ages: { [FAILING]: 'unknown' } });
    for (const text of [job.summary, job.stdout]) expect(text).toMatch(/not compared: the base does not build.*tiny/s);
  });

  it('runs only one of the tests of a lab that the change keeps from building', async () => {
    const { report } = await judged(commit(withRaft(), requiring(['2A'])), { 'raft.ts': 'const = ;' }, ...IN_VM);
    const tests = report?.base?.tests ?? [];
    expect([...new Set(tests.map(({ age }) => age))]).toEqual(['new']);
    expect(tests.filter(({ base }) => base.runs > 0)).toHaveLength(1);
  });

  it('is not blamed for the update of a package', async () => {
    const job = await judged(
      withPackage(),
      {
        'package.json': '{ "dependencies": { "tiny": "2" } }',
        'node_modules/tiny/index.js': 'globalThis.setTimeout = () => 0;',
      },
      ...IN_VM,
    );
    expect(job).toMatchObject({ exitCode: 1, ages: { [FAILING]: 'unknown' } });
    for (const text of [job.summary, job.stdout])
      expect(text).toMatch(/npm packages differ.*Parts 2B, 2C, 2D are begun/s);
  });

  it('gets further seeds if an edit has only moved a rare failure to another seed', async () => {
    const cwd = commit(withRaft(), before("if (Math.random() < 0.03) throw new Error('rare');"));
    const failingSeeds = async () =>
      reportedRuns(await labs(['test', PASSING, '--seeds', '40', '--reporter', 'json'], { cwd })).flatMap(
        ({ seed, failure }) => (failure ? seed : []),
      );
    const old = await failingSeeds();
    changeFiles(cwd, { 'raft.ts': ['< 0.03', '> 0.97'] });
    const seed = (await failingSeeds()).find((each) => !old.includes(each));
    const { exitCode, report } = await judged(cwd, {}, PASSING, '--seed', `${seed}`, '--seeds', '1', ...IN_VM);
    expect([exitCode, report?.base?.tests[0]?.age]).toEqual([1, 'old']);
    expect(report?.base?.tests[0]?.base.runs).toBeGreaterThan(1);
  });
});

describe('a base that the clone lacks', () => {
  const BRANCH = "it's/$(false);x";

  it.each(['HEAD^1', `origin/${BRANCH}`, BRANCH, 'a hash'])('gets the command that fetches it: %s', async (name) => {
    const origin = commit(withRaft(), requiring([PASSING]));
    git(origin, 'branch', BRANCH);
    const cwd = folderWith({});
    git(cwd, 'clone', '--no-local', '--depth', '1', commit(origin), '.');
    const args = ['ci', ...IN_VM, '--base', name === 'a hash' ? git(origin, 'rev-parse', 'HEAD^') : name];
    const { exitCode, stderr } = await labs(args, { cwd });
    expect(exitCode).toBe(2);
    execSync(`${/`(git fetch .*)`/.exec(stderr)?.[1]}`, { cwd, stdio: 'pipe' });
    expect((await labs(args, { cwd })).exitCode).toBe(0);
  });

  it.each(['', '--all'])('is refused if it is named %j', async (name) => {
    expect((await labs(['ci', `--base=${name}`])).stderr).toContain('--base expects a branch or a commit');
  });
});
