import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { peakBytes, processTree, usedCpuSeconds } from './process-tree.mjs';

const SAMPLE_MS = 250;

/** A running command, which is killed at its limit of CPU time. */
export class WatchedProcess {
  /** CPU time of the command and its workers so far. */
  cpuS = 0;
  /** Peak memory of its largest process so far. */
  peakBytes = 0;
  isCutOff = false;
  stderr = '';
  #child;
  #closed;

  /**
   * @param {string[]} words
   * @param {{ cwd: string, env?: NodeJS.ProcessEnv, cpuLimitS?: number }} options `env` has only the changed variables.
   */
  constructor([program, ...args], { cwd, env: changed, cpuLimitS = Number.POSITIVE_INFINITY }) {
    const env = { ...process.env, GOTOOLCHAIN: 'local', NO_COLOR: '1', ...changed };
    this.#child = spawn(program, args, { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] });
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
    const pids = this.#pids();
    this.peakBytes = Math.max(this.peakBytes, ...pids.map(peakBytes));
    this.cpuS = Math.max(
      this.cpuS,
      pids.reduce((sum, pid) => sum + usedCpuSeconds(pid), 0),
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
