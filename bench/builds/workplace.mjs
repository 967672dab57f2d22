import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { LabsError } from '../../src/base/errors.ts';
import { shellWord } from '../../src/base/shell-word.ts';
import { actionOutputs } from '../action-outputs.mjs';
import { VERDICT } from '../edit-loop/student.mjs';
import { processTree } from '../process-tree.mjs';

export const RAFT = join('raft1', 'raft.go');

/** Unlike /proc, `perf` also counts the processes for which nobody waits, such as those of a sandbox. */
const PERF = ['stat', '--field-separator', ';', '--event', 'task-clock'];
/** The last line of a command in which tests have passed. Our stricter tests may fail. */
const HAS_PASSED = /^(ok {2}\t|[1-9]\d* passed, )/m;
const SCREEN_CHARS_MAX = 4_000;

/** A copy of a solution in which one version of labs runs, with a cache of its own. At first it has the user's cache of Go. */
export class Workplace {
  #clone;
  #home;
  #cache;
  #env;

  /** @param {string} parent a temporary folder. */
  constructor(clone, solution, parent) {
    this.#clone = clone;
    this.#home = mkdtempSync(join(parent, 'p'));
    this.#cache = join(this.#home, 'cache');
    cpSync(join(solution, 'src'), join(this.#home, 'src'), { recursive: true, dereference: true });
    const { LABS_NO_ORIGINALS, CI, NODE_EXTRA_CA_CERTS, ...env } = process.env;
    const GOCACHE = execFileSync('go', ['env', 'GOCACHE'], { encoding: 'utf8' }).trim();
    // A command that is killed leaves its temporary files.
    const TMPDIR = join(this.#home, 'tmp');
    mkdirSync(TMPDIR);
    this.#env = { ...env, GOCACHE, TMPDIR, XDG_CACHE_HOME: this.#cache, GOTOOLCHAIN: 'local', TERM: 'xterm' };
  }

  /** Adds a line that every server runs, and that no cache has seen. */
  edit() {
    const path = join(this.#home, 'src', RAFT);
    const text = readFileSync(path, 'utf8');
    const edited = text.replace(
      /^func Make\([^{]*\bme int\b[^{]*\{/m,
      `$&\n\tif me < 0 { panic("${this.#home} ${Date.now()}") }`,
    );
    if (edited === text) throw new LabsError('bad-subject', `${RAFT} has no function Make with the parameter me`);
    writeFileSync(path, edited);
  }

  emptyCaches() {
    rmSync(this.#cache, { recursive: true, force: true });
    this.#env.GOCACHE = join(this.#cache, 'go-build');
  }

  /** Leaves what the next job of the GitHub action would find. */
  keepOnlyActionCache() {
    const { folder, paths } = actionOutputs('cache', this.#env);
    if (paths === undefined) throw new LabsError('no-sandbox', 'the action has a cache only with the sandbox');
    const patterns = paths.split('\n').map((path) => basename(path).replace('*', '.*'));
    const kept = new RegExp(`^(${patterns.join('|')})$`);
    for (const name of readdirSync(folder)) if (!kept.test(name)) rmSync(join(folder, name), { recursive: true });
    rmSync(join(this.#cache, 'go-build'), { recursive: true, force: true });
  }

  /** @returns {Promise<number>} the CPU time of a command, s. */
  whole(words) {
    return this.#measure(words, { isOver: () => false, isGood: (screen) => HAS_PASSED.test(screen) });
  }

  /** @returns {Promise<number>} the same until each of the course's tests has had one run. The command is then killed. */
  untilVerdict(words) {
    const markOf = (screen) => VERDICT.exec(screen)?.[1];
    return this.#measure(words, { isOver: markOf, isGood: (screen) => ['✓', '–'].includes(markOf(screen)) });
  }

  remove() {
    rmSync(this.#home, { recursive: true, force: true });
  }

  async #measure(words, { isOver, isGood }) {
    const command = [process.execPath, join(this.#clone, 'bin', 'labs.js'), ...words].map(shellWord).join(' ');
    const counts = join(this.#home, 'counts');
    const inTerminal = ['script', '-qec', `stty cols 120 rows 50; exec ${command}`, '/dev/null'];
    const child = spawn('perf', [...PERF, '--output', counts, ...inTerminal], {
      cwd: join(this.#home, 'src'),
      env: this.#env,
    });
    let screen = '';
    const show = (text) => {
      if (isOver(screen)) return;
      screen = screen.slice(-SCREEN_CHARS_MAX) + stripVTControlCharacters(text.replaceAll('\u001B[1G', '\r'));
      if (isOver(screen)) killDescendants(child.pid);
    };
    for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', show);
    await once(child, 'close');
    if (!isGood(screen)) throw new LabsError('bad-subject', `the tests of \`${command}\` do not pass:\n${screen}`);
    return Number(/^([\d.]+);msec/m.exec(readFileSync(counts, 'utf8'))?.[1]) / 1_000;
  }
}

function killDescendants(root) {
  for (const pid of processTree(root).filter((each) => each !== root)) {
    try {
      process.kill(pid, 'SIGKILL');
    } catch (error) {
      if (error.code !== 'ESRCH') throw error;
    }
  }
}
