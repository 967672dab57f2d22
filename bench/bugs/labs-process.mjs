import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { processTree, usedCpuSeconds } from '../process-tree.mjs';

/**
 * The version that is measured.
 *
 * @typedef {object} Labs
 * @property {string} clone
 * @property {number} cpuLimitS the limit of each command.
 * @property {string} scratch a folder for copies and reports.
 */

const SAMPLE_MS = 250;

/** A running `labs` command, which is killed at its limit of CPU time. */
export class LabsProcess {
  /** CPU time of the command and its workers so far. */
  cpuS = 0;
  isCutOff = false;
  stderr = '';
  #child;
  #closed;

  /** @param {Labs} labs */
  constructor({ clone, cpuLimitS }, folder, args) {
    // Only the list tells of each failure at once. Versions without that variable have no other format for people.
    const env = { ...process.env, GOTOOLCHAIN: 'local', NO_COLOR: '1', LABS_REPORTER: 'list' };
    const options = { cwd: folder, env, stdio: ['ignore', 'pipe', 'pipe'] };
    this.#child = spawn(process.execPath, [join(clone, 'bin', 'labs.js'), ...args], options);
    this.#child.stderr.setEncoding('utf8').on('data', (text) => {
      this.stderr += text;
    });
    const sampler = setInterval(() => {
      this.#sample();
      if (this.cpuS < cpuLimitS) return;
      this.isCutOff = true;
      this.#signal('SIGKILL');
    }, SAMPLE_MS);
    this.#closed = once(this.#child, 'close').finally(() => clearInterval(sampler));
  }

  /** Null while the command runs, and if it was killed. */
  get exitCode() {
    return this.#child.exitCode;
  }

  /** The lines of the standard output, until the command has ended. Leaving the loop kills the command. */
  async *lines() {
    try {
      this.#child.stdout.on('data', () => this.#sample());
      yield* createInterface({ input: this.#child.stdout });
      await this.#closed;
    } finally {
      this.#signal('SIGKILL');
      await this.#closed;
    }
  }

  /** Suspends the command during other work, so that the benchmark needs only one core. */
  async suspendFor(work) {
    this.#signal('SIGSTOP');
    try {
      return await work();
    } finally {
      this.#signal('SIGCONT');
    }
  }

  #pids() {
    return this.exitCode === null && this.#child.signalCode === null ? processTree(this.#child.pid) : [];
  }

  #sample() {
    this.cpuS = Math.max(
      this.cpuS,
      this.#pids().reduce((sum, pid) => sum + usedCpuSeconds(pid), 0),
    );
  }

  #signal(signal) {
    for (const pid of this.#pids()) {
      try {
        process.kill(pid, signal);
      } catch (error) {
        if (error.code !== 'ESRCH') throw error;
      }
    }
  }
}
