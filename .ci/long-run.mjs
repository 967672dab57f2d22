import { spawnSync } from 'node:child_process';
import { chmodSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { changesUntil, git, installedTools, lastCommit, tableOfVersion } from './checkout.mjs';
import { isDue } from './is-due.mjs';
import { allJobs, BUILD, GO_LIBRARIES, isBelow, isForRelease } from './jobs.mjs';
import { UsageError } from './options.mjs';
import { Runner } from './runner.mjs';
import { sampleOf } from './sweeps.mjs';
import { readTable, recordResult, storedCpuS } from './table.mjs';

/** @typedef {import('./jobs.mjs').Job} Job */

/** @type {(all: Job[], options: { mode: string, paths: string[] }) => Job[]} */
function chooseJobs(all, { mode, paths }) {
  const jobs = mode === 'release' ? all : all.filter((job) => !isForRelease(job));
  const unknown = paths.find((path) => !jobs.some((job) => isBelow(job.name, path)));
  if (unknown !== undefined)
    throw new UsageError(`--${mode} has no committed tests in '${unknown}'; expected a path such as tests/long/cli`);
  return paths.length === 0 ? jobs : jobs.filter((job) => paths.some((path) => isBelow(job.name, path)));
}

/**
 * The jobs that are due: first those that failed, and then those that ran longest ago.
 *
 * @param {Job[]} jobs
 * @param {import('./is-due.mjs').LongRun} run
 */
function dueJobs(jobs, run) {
  const table = readTable();
  const rows = jobs.map((job) => ({ date: '', ...table.get(job.name), job }));
  const hasFailed = ({ result }) => Number(result === 'failed');
  return rows
    .filter((row) => isDue(row.job, row, run))
    .sort((a, b) => hasFailed(b) - hasFailed(a) || a.date.localeCompare(b.date))
    .map(({ job }) => job);
}

/** @type {(commit: string) => string} */
function addWorktree(commit) {
  const folder = mkdtempSync(join(tmpdir(), 'labs-long-run-'));
  // Some tests run labs as another user.
  chmodSync(folder, 0o755);
  git('worktree', 'add', '--quiet', '--detach', folder, commit);
  process.once('exit', () => spawnSync('git', ['worktree', 'remove', '--force', folder]));
  return folder;
}

/**
 * Tests the last commit in a worktree of its own, and records each result in this checkout's table as soon as it is known.
 *
 * @param {ReturnType<import('./options.mjs').readOptions>} options
 * @param {import('./tally.mjs').Tally} tally
 */
export async function runLong(options, tally) {
  const deadlineMs = Date.now() + options.minutes * 60_000;
  const commit = lastCommit();
  const all = allJobs(git('ls-tree', '-r', '--name-only', commit).split('\n'));
  const jobs = chooseJobs(all, options);
  const names = all.map(({ name }) => name);
  const { version } = JSON.parse(git('show', `${commit}:package.json`));
  const tested = { commit, tools: installedTools(), release: options.mode === 'release' ? version : '' };
  const run = {
    ...tested,
    sample: options.hasWholeSweeps ? names : sampleOf(names, tableOfVersion(commit)),
    isNamed: options.paths.length > 0,
    changesSince: changesUntil(commit),
  };
  const due = dueJobs(jobs, run);
  console.log(`Testing ${commit}, without uncommitted changes. ${due.length} of ${jobs.length} jobs are due.`);
  if (due.length === 0) return;
  console.log(`They last took ${storedCpuS(due, readTable())} s of CPU time.`);

  const runner = new Runner(addWorktree(commit), tally);
  if (!(await runner.install(options.mode === 'release' ? ['--release'] : []))) return;
  for (const job of [BUILD, GO_LIBRARIES]) if (!(await runner.run([job]))) return;

  const onEnd = (job, hasPassed, cpuS) => recordResult(job, { ...tested, hasPassed, cpuS });
  await runner.run(
    due.filter((job) => !isForRelease(job)),
    { deadlineMs, onEnd },
  );
  // Each of these keeps all cores busy.
  await runner.run(due.filter(isForRelease), { atOnce: 1, deadlineMs, onEnd });
  const left = dueJobs(jobs, run).length;
  console.log(
    left === 0
      ? `All jobs that were due at ${commit} have passed.`
      : `${left} of ${jobs.length} jobs are still due. Repeat the command to go on.`,
  );
}
