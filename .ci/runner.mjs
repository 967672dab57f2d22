import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { NPM_CI } from './jobs.mjs';
import { runJob } from './run-job.mjs';

/** @typedef {import('./jobs.mjs').Job} Job */

/** Many tests wait for a watchdog, a browser or the registry, and would leave a core idle. */
const JOBS_AT_ONCE = availableParallelism() + 1;

/** @returns {string} a folder in which the test files share their builds and fixtures. */
function makeSharedFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'labs-shared-'));
  // Some tests run labs as another user.
  chmodSync(folder, 0o711);
  process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  return folder;
}

/** Runs jobs in one checkout, prints a line for each, and counts their tests. */
export class Runner {
  #cwd;
  #tally;

  /**
   * @param {string} cwd
   * @param {import('./tally.mjs').Tally} tally
   */
  constructor(cwd, tally) {
    this.#cwd = cwd;
    this.#tally = tally;
    process.env.LABS_TEST_SHARED = makeSharedFolder();
  }

  /**
   * Installs the packages and the tools.
   *
   * @param {string[]} flags for .ci/install.
   * @returns {Promise<boolean>} true on success.
   */
  install(flags = []) {
    return this.run([NPM_CI, { name: '.ci/install', command: ['.ci/install', ...flags] }]);
  }

  /**
   * Starts the jobs in their order, but none after the deadline.
   *
   * @param {Job[]} jobs
   * @param {{ deadlineMs?: number, onEnd?: (job: Job, hasPassed: boolean, cost?: import('./costs.ts').Cost) => void }} options
   * @returns {Promise<boolean>} true if none has failed.
   */
  async run(jobs, { deadlineMs = Infinity, onEnd } = {}) {
    const waiting = [...jobs];
    let allPassed = true;
    const work = async () => {
      while (waiting.length > 0 && Date.now() < deadlineMs) {
        const job = waiting.shift();
        const outcome = await runJob(job, this.#cwd);
        const { cost } = outcome;
        const hasPassed = this.#tally.add(job, outcome);
        allPassed &&= hasPassed;
        // A job that was skipped has no result, and is still to be done.
        const isSkipped = hasPassed && outcome.exitCode !== 0;
        if (!isSkipped) onEnd?.(job, hasPassed, cost);
        const memory = cost?.memoryMb === undefined ? '' : `, ${cost.memoryMb} MB`;
        const time = cost === undefined ? '' : `  (${cost.cpuS} s of CPU time${memory})`;
        console.log(hasPassed ? `ok    ${job.name}${time}` : `FAIL  ${job.name}${time}\n${outcome.output}`);
      }
    };
    await Promise.all(Array.from({ length: JOBS_AT_ONCE }, work));
    return allPassed;
  }
}
