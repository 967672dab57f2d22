import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { cacheHome } from '../../src/base/cache-home.ts';
import { packagePath } from '../../src/base/package-path.ts';
import { shellWord } from '../../src/base/shell-word.ts';
import { childrenCpuSeconds } from '../cpu-seconds.mjs';
import { ownCpuSeconds, peakBytes, processesWith, processTree, usedCpuSeconds } from '../process-tree.mjs';

const SAMPLE_MS = 500;
/** Compilers live for less than a second. */
const CPU_SAMPLE_MS = 100;
/** The row of a failed test, the line that comes before all rows, or a red verdict. */
const FAILURE = /(?:^|\n|\r) {2}(?:FAIL|TIMEOUT|LIVELOCK|CRASH|MEMORY|✗) |first failure: /;
/** The course's verdict on a whole part, once each test has had a run. */
export const VERDICT = /([✓✗–]) the course’s tests: \d+ of \d+ pass(?![^\r]*still to run)[^\r]*\r/;
/** The heading of an error that is shown in full. */
const ERROR = /^(?:\S+: )?error: /m;
/** The worker's program, in this version and in older ones. */
const WORKERS = ['worker.cjs', 'execution/worker.cjs'];
/** A method in Go with a pointer as its receiver: its first line, the receiver, and the rest. */
const METHOD = /^(func \((?!_ )(\w+) \*\w+\) .*?\{)(?: if \w+ == nil \{ panic\("edit\w+"\) \})?(\r?\n[\s\S]*?^\})/gm;
/** A match may begin in so many characters before the latest output. */
const OVERLAP_CHARS = 150;

/**
 * The time until something was on the screen, s.
 *
 * @typedef {{ realS: number, cpuS: number }} Moment
 */

/**
 * The real times of a command, s.
 *
 * @typedef {object} Timing
 * @property {number} seconds
 * @property {number | undefined} failureS the time until a failure was on the screen.
 * @property {Moment & { hasFailed: boolean }} [verdict]
 * @property {Moment} [error]
 * @property {number} cpuS with the work that the background process does for it.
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
    this.#env = { ...env, TMPDIR: home, GOTOOLCHAIN: 'local', TERM: 'xterm', ...cachesOf(clone) };
  }

  /** Changes the compiled program, and none of its runs. */
  edit(file) {
    const path = join(this.folder, file);
    const text = readFileSync(path, 'utf8');
    const name = `edit${Date.now()}x${text.length}`;
    writeFileSync(
      path,
      file.endsWith('.go') ? editedGo(text, name) : `${text}\nObject.assign(globalThis, { ${name}: true });\n`,
    );
  }

  emptyCaches() {
    const cache = join(this.#home, 'cache');
    rmSync(cache, { recursive: true, force: true });
    Object.assign(this.#env, { XDG_CACHE_HOME: cache, GOCACHE: join(cache, 'go-build') });
  }

  /**
   * Runs `labs test`.
   *
   * @param {'failure' | 'verdict'} [stopsAt] presses Ctrl-C as soon as this is on the screen.
   * @returns {Promise<Timing>}
   */
  async test(words, stopsAt, { nodeOptions = [], env = {} } = {}) {
    const cpuBeforeS = this.#usedCpuS();
    const program = [process.execPath, ...nodeOptions, join(this.#clone, 'bin', 'labs.js')];
    const command = [...program, 'test', ...words].map(shellWord).join(' ');
    const startMs = performance.now();
    const child = spawn('script', ['-qec', `stty cols 120 rows 50; exec ${command}`, '/dev/null'], {
      cwd: this.folder,
      env: { ...this.#env, ...env },
    });
    const timing = { failureS: undefined, workerBytes: 0 };
    const now = () => ({
      realS: (performance.now() - startMs) / 1000,
      cpuS: processTree(child.pid).reduce((sum, pid) => sum + usedCpuSeconds(pid), this.#usedCpuS() - cpuBeforeS),
    });
    let [screen, isStopped] = ['', false];
    // The command may have ended before the key arrives.
    child.stdin.on('error', () => {});
    child.stdout.setEncoding('utf8').on('data', (text) => {
      screen = screen.slice(-OVERLAP_CHARS) + stripVTControlCharacters(text.replaceAll('\u001B[1G', '\r'));
      const [, mark] = VERDICT.exec(screen) ?? [];
      if (mark !== undefined) timing.verdict ??= { ...now(), hasFailed: mark === '✗' };
      if (ERROR.test(screen)) timing.error ??= now();
      if (FAILURE.test(screen)) timing.failureS ??= now().realS;
      if (isStopped || { failure: timing.failureS, verdict: timing.verdict }[stopsAt] === undefined) return;
      isStopped = true;
      child.stdin.write('\u0003');
    });
    const sample = () => {
      const workers = WORKERS.flatMap((path) => processesWith(join(this.#clone, 'dist', 'program', path)));
      timing.workerBytes = Math.max(timing.workerBytes, ...workers.map(peakBytes));
    };
    const sampler = setInterval(sample, SAMPLE_MS);
    const [exitCode] = await once(child, 'close');
    const seconds = (performance.now() - startMs) / 1000;
    clearInterval(sampler);
    sample();
    return { ...timing, seconds, cpuS: this.#usedCpuS() - cpuBeforeS, exitCode };
  }

  /**
   * The CPU time of a command, with the work that the background process does for it.
   *
   * @param {string[]} words
   * @returns {Promise<Pick<Timing, 'seconds' | 'workerBytes' | 'exitCode'>>}
   */
  async cpuS(words) {
    const before = this.#usedCpuS();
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
    return { exitCode, workerBytes, seconds: this.#usedCpuS() - before };
  }

  /** The CPU time of the commands that have ended, and of the background process. */
  #usedCpuS() {
    return this.#background().reduce((sum, pid) => sum + usedCpuSeconds(pid), childrenCpuSeconds());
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
    if (existsSync(join(this.folder, 'grading.config.json'))) words.push('--config', 'grading.config.json');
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

/** Most edits are inside a method. The linker may drop a short one, and the compiler a variable that nothing uses. */
function editedGo(text, name) {
  const [longest] = [...text.matchAll(METHOD)].sort((a, b) => b[3].length - a[3].length);
  if (longest === undefined)
    return `${text}\nvar ${name} []string\n\nfunc init() { ${name} = append(${name}, "${name}") }\n`;
  const [whole, head, receiver, rest] = longest;
  return text.replace(whole, () => `${head} if ${receiver} == nil { panic("${name}") }${rest}`);
}

/** Two versions of labs may take each other's entries for damaged ones, so the baseline has a cache of its own. They share Go's. */
function cachesOf(clone) {
  if (clone === resolve(packagePath())) return {};
  return {
    XDG_CACHE_HOME: join(cacheHome(), 'baseline'),
    GOCACHE: process.env.GOCACHE ?? join(cacheHome(), '..', 'go-build'),
  };
}
