import { once } from 'node:events';
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, onTestFinished, test } from 'vitest';
import { processesWith, processTree } from '../../../../bench/process-tree.mjs';
import { packagePath } from '../../../../src/base/package-path.ts';
import { writableFolder } from '../../../../src/runner/submission/cache.ts';
import { folderWith, labs, startLabs } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';
import { useOwnCache } from '../../../own-cache.ts';

useOwnCache();

testOnlyPorts();

const SEED = 6824;
const COMMAND = ['test', 'raft/election/initial-election', 'raft/election/re-election', '--jobs', '2'];

/** Each edit is a text after which it stands, and what it inserts. */
const LANGUAGES = {
  TypeScript: {
    source: packagePath('reference', 'labs'),
    file: 'raft/roles.ts',
    place: "server.role = 'leader';",
    edits: ['', "server.role = 'follower';", "throw new Error('lost');", "\n// moved\nthrow new Error('lost');"],
  },
  Go: {
    source: packagePath('reference', 'go'),
    file: 'src/raft/replication.go',
    place: 'rf.role = leader\n',
    edits: ['', 'rf.role = follower\n', 'rf.peers[9] = nil\n', '// moved\nrf.peers[9] = nil\n'],
  },
};

const CONFIGS = [
  { seeds: 2 },
  { seeds: 2, seed: 7, hints: 'off' },
  { seeds: 2, suite: 'course' },
  { seeds: 1, limits: { memoryMb: 300 } },
];

function signal(pid, name) {
  try {
    process.kill(pid, name);
  } catch (error) {
    if (error.code !== 'ESRCH') throw error;
  }
}

/** A student's machine, with a background process of its own. */
function machine({ source, file, place, edits }) {
  const home = folderWith({});
  const sockets = join(home, `labs-${process.getuid()}`);
  const state = { folder: 0, edit: 0, config: 0 };
  const folder = () => join(home, `code${state.folder}`);
  cpSync(source, folder(), { recursive: true });
  const text = readFileSync(join(folder(), file), 'utf8');
  expect(text).toContain(place);
  const seen = new Set();
  const backgrounds = () =>
    (existsSync(sockets) ? readdirSync(sockets) : []).flatMap((name) => processesWith(join(sockets, name)));
  onTestFinished(() => {
    for (const pid of [...seen, ...backgrounds()]) signal(pid, 'SIGKILL');
  });
  const options = (env = {}) => {
    writeFileSync(join(folder(), file), text.replace(place, place + edits[state.edit]));
    const config = { version: 1, course: '2022', ...CONFIGS[state.config] };
    writeFileSync(join(folder(), 'grading.config.json'), JSON.stringify(config));
    const switches = { LABS_NO_CACHE: undefined, LABS_NO_BACKGROUND: undefined, CI: undefined };
    return { cwd: folder(), env: { TMPDIR: home, ...switches, ...env } };
  };
  return {
    state,
    sockets,
    backgrounds,
    move() {
      const from = folder();
      state.folder++;
      renameSync(from, folder());
    },
    signal(name, choose = (pid) => [pid]) {
      for (const pid of backgrounds()) seen.add(pid);
      for (const pid of backgrounds().flatMap(choose)) signal(pid, name);
    },
    /** The list prints its first row while other tests still run. */
    start: (...words) => startLabs([...COMMAND, '--reporter', 'list', ...words], options()),
    /** Everything that a command says, but for real times, the word about the cache and the changes since the last one. */
    async report(words = [], env = {}) {
      const path = join(home, 'report.json');
      rmSync(path, { force: true });
      const { exitCode, stdout, stderr } = await labs([...COMMAND, '--report', `json=${path}`, ...words], options(env));
      const json = JSON.parse(readFileSync(path, 'utf8'), (key, value) => (key === 'durationMs' ? 0 : value));
      const shown = stdout
        .replace(/^\(cached: .*\n\n/m, '')
        .replaceAll(/^(fixed|new): .*\n/gm, '')
        .replace(/[\d.]+ s\n$/, '');
      return {
        isCached: stdout.includes('(cached: '),
        said: { exitCode, shown, stderr: stderr.replace(/^first failure: .*\n/, ''), json },
      };
    },
  };
}

const workersOf = (pid) => processTree(pid).filter((each) => each !== pid);

const STEPS = {
  edit: ({ state }, n) => Object.assign(state, { edit: (state.edit + 1 + (n % 3)) % 4 }),
  config: ({ state }, n) => Object.assign(state, { config: (state.config + 1 + (n % 3)) % 4 }),
  folder: (student) => student.move(),
  'kill the background process': (student) => student.signal('SIGKILL'),
  'kill its workers': (student) => student.signal('SIGKILL', workersOf),
  'suspend it': (student) => student.signal('SIGSTOP'),
  async 'kill a command'(student, n) {
    const command = student.start('--seeds', `${20 + n}`, '--seed', '100');
    await once(command.stdout, 'data');
    command.kill('SIGKILL');
  },
  'cut the cached results short'(_, n) {
    const paths = readdirSync(writableFolder()).filter((name) => /^(results|history)-/.test(name));
    for (const path of paths.map((name) => join(writableFolder(), name)))
      truncateSync(path, Math.max(0, statSync(path).size - 1 - 97 * n));
  },
};

/** What happens to processes and stored results does not depend on the language, so Go has only what concerns its builds. */
const STEPS_IN = {
  TypeScript: [...Object.keys(STEPS), 'edit', 'edit', 'config'],
  Go: ['edit', 'edit', 'config', 'folder', 'kill its workers'],
};

describe.runIf(process.platform === 'linux')('labs test', () => {
  for (const [language, files] of Object.entries(LANGUAGES)) {
    test.runIf(language !== 'Go' || hasGo())(
      `reports the same with and without the cache and the background process, in ${language} (seed ${SEED})`,
      async () => {
        const student = machine(files);
        const all = STEPS_IN[language];
        const round = fc.shuffledSubarray(all, { minLength: all.length });
        const [steps] = await fc.sample(round, { seed: SEED, numRuns: 1 });
        const numbers = await fc.sample(fc.nat(11), { seed: SEED, numRuns: steps.length });
        const plain = new Map();
        const exitCodes = new Set([(await student.report()).said.exitCode]);
        for (const [at, step] of steps.entries()) {
          await STEPS[step](student, numbers[at]);
          const key = JSON.stringify(student.state);
          if (!plain.has(key)) plain.set(key, (await student.report(['--no-cache', '--no-background'])).said);
          // Without the cache, a command needs the background process, whatever has happened to it.
          for (const words of /kill|suspend/.test(step) ? [['--no-cache'], []] : [[]])
            expect((await student.report(words)).said, steps.slice(0, at + 1).join(', ')).toEqual(plain.get(key));
          exitCodes.add(plain.get(key).exitCode);
        }
        expect([...exitCodes].sort()).toEqual([0, 1]);
        expect((await student.report()).isCached).toBe(true);
      },
    );
  }

  test('keeps its workers for the next command, in a process that only its user can reach', async () => {
    const student = machine(LANGUAGES.TypeScript);
    await student.report(['--no-cache', '--jobs', '1']);
    const workers = student.backgrounds().flatMap(workersOf);
    student.state.edit = 1;
    await student.report(['--no-cache', '--jobs', '1']);
    expect(workers).toHaveLength(1);
    expect(student.backgrounds().flatMap(workersOf)).toEqual(workers);
    expect(statSync(student.sockets).mode & 0o777).toBe(0o700);
  });

  test('goes on when the background process dies in the middle of a run', async () => {
    const student = machine(LANGUAGES.TypeScript);
    const command = student.start('--no-cache', '--seeds', '100');
    await once(command.stdout, 'data');
    expect(student.backgrounds()).not.toEqual([]);
    student.signal('SIGKILL');
    command.stdout.resume();
    expect(await once(command, 'close')).toEqual([0, null]);
  });

  test.each([
    ['in CI', [], { CI: 'true' }],
    ['for a grader', ['--report', 'gradescope=results.json'], {}],
    ['for untrusted code', ['--host', 'process'], {}],
    ['with its switches off', [], { LABS_NO_BACKGROUND: '1', LABS_NO_CACHE: '1' }],
    ['with the -count of go test and --no-background', ['-count=2', '--no-background'], {}],
  ])('uses neither %s', async (_, words, env) => {
    const student = machine(LANGUAGES.TypeScript);
    await student.report(['--no-background']);
    expect((await student.report(words, env)).isCached).toBe(false);
    expect(student.backgrounds()).toEqual([]);
  });

  test('starts no background process in a folder that others can open', async () => {
    const student = machine(LANGUAGES.TypeScript);
    mkdirSync(student.sockets);
    chmodSync(student.sockets, 0o777);
    expect((await student.report(['--no-cache'])).said.exitCode).toBe(0);
    expect(readdirSync(student.sockets)).toEqual([]);
  });
});
