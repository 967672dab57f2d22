import { spawnSync } from 'node:child_process';
import { beforeAll, expect, it } from 'vitest';
import { folderWith, folderWithLabs, reportedRuns } from '../cli/labs.ts';
import type { Changes } from '../go/changed-reference.ts';
import { commit, git, requiring } from './repository.ts';
import { runWorkflow } from './run-workflow.ts';

interface Project {
  /** Writes correct code, and the workflow of `labs init`. */
  create(): Promise<string>;
  /** Tests of two parts. `bug` fails only the first. */
  required: string;
  later: string;
  /** Our version of the first test, which its name requires, too. */
  alsoRequired?: string;
  /** The config's name for the first test. */
  name: string;
  bug: Changes;
  /** The file in which the report places the bug. */
  place: string;
  /** Further changes with which the bug would pass. */
  disguise: Changes;
  /** Breaks a lab that is not required. */
  brokenLab: Changes;
  /** True to try the events and the old failures, too, which do not depend on the language. */
  hasAllCases?: boolean;
}

const BRANCH = "fix/$(false);'<b>`x`";

/** The pull requests of a project, each tested by the project's own workflow. */
export function journey({
  create,
  required,
  alsoRequired,
  name,
  later,
  bug,
  place,
  disguise,
  brokenLab,
  hasAllCases,
}: Project): void {
  let project: string;
  beforeAll(async () => {
    project = commit(commit(await create()), requiring([name]));
  });

  const cloneOf = (folder: string) => {
    const clone = folderWith({});
    git(clone, 'clone', '--no-local', folder, '.');
    return clone;
  };

  /** The main branch moves on after the pull request was opened, so no branch has the tested commit. */
  function pullRequest(changes: Changes, onMain: Changes = { 'notes.txt': 'later' }) {
    const origin = cloneOf(project);
    const event = { pull_request: { number: 1, base: { sha: git(origin, 'rev-parse', 'main') } } };
    git(origin, 'switch', '--create', BRANCH);
    git(commit(origin, changes), 'switch', 'main');
    git(commit(origin, onMain), 'switch', '--detach');
    git(origin, 'merge', '--no-edit', BRANCH);
    const sha = git(origin, 'rev-parse', 'HEAD');
    git(origin, 'update-ref', 'refs/pull/1/merge', sha);
    git(origin, 'switch', 'main');
    const job = runWorkflow(origin, { event_name: 'pull_request', sha, event });
    expect(job.report.base?.commit).toBe(git(origin, 'rev-parse', 'main'));
    return { ...job, origin };
  }

  it('a clean change passes in a few lines', () => {
    const { exitCode, stdout, weakened } = pullRequest({ 'design.md': 'Figure 2' });
    expect([exitCode, weakened]).toEqual([0, []]);
    expect(stdout.trim().split('\n'), stdout).toHaveLength(8);
    expect(stdout).toContain('begun, but not required');
  });

  it('a regression fails although it weakens the rules, and is replayed at home', () => {
    const job = pullRequest({ ...bug, ...disguise, ...requiring([later]) });
    expect([job.exitCode, job.ages]).toEqual([
      1,
      { [required]: 'new', ...(alsoRequired && { [alsoRequired]: 'new' }) },
    ]);
    const [, newlyFailing] = /^<h3>Newly failing<\/h3>\n\n<pre>(.*?)<\/pre>/s.exec(job.summary) ?? [];
    // On a busy machine, plain Go confirms nothing, and the line says that first.
    expect(newlyFailing).toMatch(new RegExp(`^${required} fails.*\\n {2}(.*: )?server \\d `, 'm'));
    // No line is proved wrong, so only the explanation has a place.
    expect(job.summary).toMatch(new RegExp(`What to fix.*${place}`, 's'));
    expect(job.summary).toContain(': no longer required');
    expect(job.stdout).toMatch(/^::error title=.*Newly failing/m);
    expect(job.summary + job.stdout).not.toContain('labs-tree-');
    const failed = job.report.parts.flatMap(({ tests }) => tests).find(({ id }) => id === required);
    const commands = [...(job.report.base?.tests[0]?.setup ?? []), `${failed?.failure?.replay} --reporter json`];
    const home = spawnSync('sh', ['-ec', commands.join('\n')], {
      cwd: cloneOf(job.origin),
      env: { ...process.env, PATH: `${folderWithLabs()}:${process.env.PATH}` },
      encoding: 'utf8',
    });
    // A replay does not ask plain Go, so it fails even if a busy machine has left the job's run without a verdict.
    expect(reportedRuns(home)).toMatchObject([{ status: 'failed', digest: failed?.digest }]);
  });

  it('a newly finished part is tested, and a broken lab that is not required is not', () => {
    const { exitCode, report, weakened } = pullRequest({ ...requiring([name, later]), ...brokenLab });
    expect([exitCode, weakened, report.parts.length]).toEqual([0, [], 2]);
  });

  if (!hasAllCases) return;

  it('a failure that the base has, too, fails the job without being blamed on the change', () => {
    const { exitCode, ages, summary } = pullRequest({ 'design.md': 'Figure 2' }, bug);
    expect([exitCode, ages]).toEqual([1, { [required]: 'old' }]);
    expect(summary).toMatch(/^<h3>Already failing on the base.*fails 1 of 1 run, and 1 of 1 on the base/s);
  });

  it('a merge queue is judged by the commit below all of its own, and a push by itself', () => {
    const origin = cloneOf(project);
    const event = { merge_group: { base_sha: git(origin, 'rev-parse', 'main') } };
    const sha = git(commit(commit(origin, requiring([later])), bug), 'rev-parse', 'HEAD');
    expect(runWorkflow(origin, { event_name: 'merge_group', sha, event }).ages).toEqual({ [required]: 'new' });
    const { exitCode, report } = runWorkflow(origin, { event_name: 'push', sha, event: {} });
    expect([exitCode, report.base]).toEqual([0, undefined]);
  });
}
