import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { shellWord } from '../../dist/base/shell-word.js';
import { childrenCpuSeconds } from '../cpu-seconds.mjs';
import { ownCpuSeconds, peakBytes, processesWith, processTree, usedCpuSeconds } from '../process-tree.mjs';

const SAMPLE_MS = 500;
/** Compilers live for less than a second. */
const CPU_SAMPLE_MS = 100;
/** The row of a failed test, or the line that comes before all rows. */
const FAILURE = /(?:^|\n|\r) {2}(?:FAIL|TIMEOUT|LIVELOCK|CRASH|MEMORY) |first failure: /;

/**
 * The real times of a command, s.
 *
 * @typedef {object} Timing
 * @property {number} seconds
 * @property {number | undefined} failureS the time until a failure was on the screen.
 * @property {number} workerBytes the peak memory of the largest worker.
 * @property {number} exitCode
 */

/** A copy of a solution, and a terminal in which one version of labs runs with its defaults. */
export class Student {
  folder;
  #clone;
  #env;
  #home;

  /** @param {string} home a new folder with a short path. */
  constructor(clone, solution, home) {
    this.#clone = clone;
    this.#home = home;
    this.folder = join(home, 'code');
    mkdirSync(home, { recursive: true });
    cpSync(solution, this.folder, { recursive: true, dereference: true, filter: (path) => basename(path) !== '.git' });
    const { LABS_NO_CACHE, LABS_NO_BACKGROUND, LABS_NO_ORIGINALS, CI, ...env } = process.env;
    // The socket of the background process is in TMPDIR.
    this.#env = { ...env, TMPDIR: home, GOTOOLCHAIN: 'local', TERM: 'xterm' };
  }

  /** Changes the compiled program, and none of its runs. The compiler would drop a variable that nothing uses. */
  edit(file) {
    const path = join(this.folder, file);
    const name = `edit${Date.now()}x${readFileSync(path).length}`;
    appendFileSync(path, `\nvar ${name} []string\n\nfunc init() { ${name} = append(${name}, "${name}") }\n`);
  }

  emptyCaches() {
    const cache = join(this.#home, 'cache');
    rmSync(cache, { recursive: true, force: true });
    Object.assign(this.#env, { XDG_CACHE_HOME: cache, GOCACHE: join(cache, 'go-build') });
  }

  /** Runs `labs test`. @param stopsAtFailure presses Ctrl-C at the first failure. @returns {Promise<Timing>} */
  async test(words, stopsAtFailure = false) {
    const command = [process.execPath, join(this.#clone, 'bin', 'labs.js'), 'test', ...words].map(shellWord).join(' ');
    const startMs = performance.now();
    const child = spawn('script', ['-qec', `stty cols 120 rows 50; exec ${command}`, '/dev/null'], {
      cwd: this.folder,
      env: this.#env,
    });
    const timing = { failureS: undefined, workerBytes: 0 };
    let screen = '';
    child.stdout.setEncoding('utf8').on('data', (text) => {
      screen = screen.slice(-100) + stripVTControlCharacters(text.replaceAll('\u001B[1G', '\r'));
      if (timing.failureS !== undefined || !FAILURE.test(screen)) return;
      timing.failureS = (performance.now() - startMs) / 1000;
      if (stopsAtFailure) child.stdin.write('\u0003');
    });
    const sample = () => {
      const workers = processesWith(join(this.#clone, 'dist', 'program', 'execution', 'worker.cjs'));
      timing.workerBytes = Math.max(timing.workerBytes, ...workers.map(peakBytes));
    };
    const sampler = setInterval(sample, SAMPLE_MS);
    const [exitCode] = await once(child, 'close');
    const seconds = (performance.now() - startMs) / 1000;
    clearInterval(sampler);
    sample();
    return { ...timing, seconds, exitCode };
  }

  /**
   * The CPU time of a command, with the work that the background process does for it.
   *
   * @param {string[]} words
   * @returns {Promise<Omit<Timing, 'failureS'>>}
   */
  async cpuS(words) {
    const used = () => this.#background().reduce((sum, pid) => sum + usedCpuSeconds(pid), childrenCpuSeconds());
    const before = used();
    const options = { cwd: this.folder, env: this.#env, stdio: 'ignore' };
    const child = spawn(process.execPath, [join(this.#clone, 'bin', 'labs.js'), ...words], options);
    let workerBytes = 0;
    const sample = () => {
      workerBytes = Math.max(
        workerBytes,
        ...[...this.#background(), ...processTree(child.pid).slice(1)].map(peakBytes),
      );
    };
    const sampler = setInterval(sample, 4 * SAMPLE_MS);
    const [exitCode] = await once(child, 'close');
    clearInterval(sampler);
    sample();
    return { exitCode, workerBytes, seconds: used() - before };
  }

  /** @returns {number[]} the background process and its workers. */
  #background() {
    const sockets = join(this.#home, `labs-${process.getuid()}`);
    const names = existsSync(sockets) ? readdirSync(sockets) : [];
    return names.flatMap((name) => processesWith(join(sockets, name))).flatMap(processTree);
  }

  /** The CPU time of `labs grade`, s. It is sampled, because nobody is told the time of a process that dies with its sandbox. */
  async gradeCpuS(parts) {
    const words = ['grade', this.folder, '--parts', parts.join(','), '--out', join(this.#home, 'out'), '--jobs', '1'];
    const options = { cwd: this.folder, env: this.#env, stdio: 'ignore' };
    const child = spawn(process.execPath, [join(this.#clone, 'bin', 'labs.js'), ...words], options);
    const used = new Map();
    const sampler = setInterval(() => {
      for (const pid of processTree(child.pid)) used.set(pid, Math.max(used.get(pid) ?? 0, ownCpuSeconds(pid)));
    }, CPU_SAMPLE_MS);
    const [exitCode] = await once(child, 'close');
    clearInterval(sampler);
    return { exitCode, seconds: [...used.values()].reduce((sum, each) => sum + each, 0) };
  }

  /** The background process ends with its socket. */
  leave() {
    rmSync(this.#home, { recursive: true, force: true });
  }
}
