import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { COSTS, parseCosts, splitIntoShards, storeCost } from './costs.ts';
import { allJobs, BUILD, GO_LIBRARIES, isBelow, isForRelease } from './jobs.mjs';
import { UsageError } from './options.mjs';
import { addRow, PROGRESS, passedJobs, readRows } from './progress.mjs';
import { Runner } from './runner.mjs';

/** @typedef {import('./jobs.mjs').Job} Job */

/** @type {(all: Job[], options: { mode: string, paths: string[] }) => Job[]} */
function chooseJobs(all, { mode, paths }) {
  const jobs = mode === 'release' ? all : all.filter((job) => !isForRelease(job));
  const unknown = paths.find((path) => !jobs.some((job) => isBelow(job.name, path)));
  if (unknown !== undefined)
    throw new UsageError(`--${mode} has no committed tests in '${unknown}'; expected a path such as tests/long/cli`);
  return paths.length === 0 ? jobs : jobs.filter((job) => paths.some((path) => isBelow(job.name, path)));
}

/** @type {(...args: string[]) => string} */
const git = (...args) => execFileSync('git', args, { encoding: 'utf8', maxBuffer: Infinity }).trim();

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
 * Tests the last commit in a worktree of its own, and records each result in this checkout as soon as it is known.
 *
 * @param {ReturnType<import('./options.mjs').readOptions>} options
 * @param {import('./tally.mjs').Tally} tally
 */
export async function runLong(options, tally) {
  const deadlineMs = Date.now() + options.minutes * 60_000;
  const commit = git('rev-parse', 'HEAD').slice(0, 8);
  const all = allJobs(git('ls-tree', '-r', '--name-only', commit).split('\n'));
  const costs = parseCosts(git('show', `${commit}:${COSTS}`));
  const jobs = splitIntoShards(chooseJobs(all, options), costs, options.shard.count)[options.shard.index];
  const jobsLeft = () => {
    const passed = passedJobs(readRows(), commit);
    return jobs.filter(({ name }) => !passed.has(name));
  };
  const waiting = jobsLeft();
  console.log(`Testing ${commit}, without uncommitted changes.`);
  console.log(`${jobs.length - waiting.length} of ${jobs.length} jobs have already passed, according to ${PROGRESS}.`);
  if (waiting.length === 0) return;

  const runner = new Runner(addWorktree(commit), tally);
  if (!(await runner.install(options.mode === 'release' ? ['--release'] : []))) return;
  for (const job of [BUILD, GO_LIBRARIES]) if (!(await runner.run([job]))) return;

  const names = all.map(({ name }) => name);
  const onEnd = ({ name }, hasPassed, cost) => {
    addRow({ job: name, commit, result: hasPassed ? 'passed' : 'failed' });
    if (hasPassed && cost !== undefined) storeCost(name, cost, names);
  };
  await runner.run(
    waiting.toSorted((a, b) => isForRelease(a) - isForRelease(b)),
    { deadlineMs, onEnd },
  );
  const left = jobsLeft().length;
  console.log(
    left === 0 ? 'All jobs have passed.' : `${left} of ${jobs.length} jobs are left. Repeat the command to go on.`,
  );
}
