import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { chmodSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, normalize } from 'node:path';
import { BUILD, fileJob, GO_LIBRARIES, isForRelease, isInGate, isLongFile, QUICK, WINE } from './jobs.mjs';
import { UsageError } from './options.mjs';
import { Runner } from './runner.mjs';
import { readTable, TABLE, updateRow } from './table.mjs';

/** @typedef {import('./jobs.mjs').Job} Job */

/** @type {(...args: string[]) => string} */
const git = (...args) => execFileSync('git', args, { encoding: 'utf8', maxBuffer: Infinity }).trim();

/** @type {(path: string) => boolean} */
const isPage = (path) => /\.(md|png)$/.test(path) && !path.startsWith('templates/');

/** @type {(job: Job) => boolean} */
const readsPages = ({ name }) => /\/(manual|release)\/|\/package\b/.test(name);

/** @type {(job: Job, path: string) => boolean} */
function isInput(job, path) {
  if (path === TABLE) return false;
  if (QUICK.includes(job)) return true;
  return path.endsWith('.test.ts') ? path === job.name : !isPage(path) || readsPages(job);
}

/**
 * A pass counts for as long as this hash of the job's files and tools stays the same.
 *
 * @param {Job} job
 * @param {[blob: string, path: string][]} tree
 * @param {string} tools
 */
function inputsOf(job, tree, tools) {
  const files = tree.filter(([, path]) => isInput(job, path));
  return createHash('sha256')
    .update([tools, ...files].join('\n'))
    .digest('hex')
    .slice(0, 12);
}

/** @type {(files: string[], options: { mode: string, paths: string[] }) => Job[]} */
function chooseJobs(files, { mode, paths }) {
  const all = [...QUICK, ...files.filter(isLongFile).map(fileJob), WINE];
  const jobs = mode === 'release' ? all : all.filter((job) => !isForRelease(job));
  const isBelow = ({ name }, path) => `${name}/`.startsWith(normalize(`${path}/`));
  const unknown = paths.find((path) => !jobs.some((job) => isBelow(job, path)));
  if (unknown !== undefined)
    throw new UsageError(`--${mode} has no committed tests in '${unknown}'; expected a path such as tests/long/cli`);
  return paths.length === 0 ? jobs : jobs.filter((job) => paths.some((path) => isBelow(job, path)));
}

/**
 * The jobs that have not passed with today's inputs: first those that failed, and then those that ran longest ago.
 *
 * @param {Job[]} jobs
 * @param {Map<Job, string>} inputs
 */
function dueJobs(jobs, inputs) {
  const table = readTable();
  const rows = jobs.map((job) => ({ date: '', ...table.get(job.name), job }));
  const hasFailed = ({ result }) => Number(result === 'failed');
  return rows
    .filter((row) => row.result !== 'passed' || row.inputs !== inputs.get(row.job))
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
  const commit = git('rev-parse', '--short=8', 'HEAD');
  const tree = git('ls-tree', '-r', commit)
    .split('\n')
    .map((line) => line.split('\t'));
  const jobs = chooseJobs(
    tree.map(([, path]) => path),
    options,
  );
  // For a release, some files also try other versions of Go.
  const tools = [process.version, spawnSync('go', ['version']).stdout, options.mode].join();
  const inputs = new Map(jobs.map((job) => [job, inputsOf(job, tree, tools)]));
  const due = dueJobs(jobs, inputs);
  console.log(`Testing ${commit}, without uncommitted changes. ${due.length} of ${jobs.length} jobs are due.`);
  if (due.length === 0) return;

  const runner = new Runner(addWorktree(commit), tally);
  if (!(await runner.install(options.mode === 'release' ? ['--release'] : []))) return;
  for (const job of [BUILD, GO_LIBRARIES]) if (!(await runner.run([job]))) return;

  const onEnd = (job, hasPassed, cpuS) =>
    updateRow({
      job: job.name,
      // The gate's rows have to say what the gate costs, without other versions of Go.
      ...(hasPassed && cpuS !== undefined && (options.mode === 'all' || !isInGate(job)) && { cpuS }),
      result: hasPassed ? 'passed' : 'failed',
      date: new Date().toISOString().replace(/\.\d+/, ''),
      commit,
      inputs: inputs.get(job),
    });
  await runner.run(
    due.filter((job) => !isForRelease(job)),
    { deadlineMs, onEnd },
  );
  // Each of these keeps all cores busy.
  await runner.run(due.filter(isForRelease), { atOnce: 1, deadlineMs, onEnd });
  const left = dueJobs(jobs, inputs).length;
  console.log(
    left === 0
      ? `All jobs have passed at ${commit}.`
      : `${left} of ${jobs.length} jobs are still due. Repeat the command to go on.`,
  );
}
