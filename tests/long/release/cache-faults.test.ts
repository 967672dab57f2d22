import { spawnSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { changeFiles } from '../../../bench/change-files.mjs';
import { packagePath } from '../../../src/base/package-path.ts';
import { folderWith, labs, withoutProgress } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';

testOnlyPorts();

const SEED = 6824;
const TEST = '2A/initial-election';
const COMMAND = ['test', TEST, '--course', '2022', '--seeds', '1', '--jobs', '1', '--reporter', 'json'];

const knob = (body: string) => `package knob\n\nfunc Turn() { ${body} }\n`;
const step = (body: string) => `export function step() { ${body} }\n`;

/** Each solution calls one more function when it becomes the leader. An edit is the state of that function's files. */
const LANGUAGES = {
  TypeScript: {
    source: packagePath('reference', 'labs'),
    changes: {
      'raft/step/index.ts': step(''),
      'raft/roles.ts': ["server.role = 'leader';", "server.role = 'leader'; step();"],
    },
    finish(folder: string) {
      const path = join(folder, 'raft/roles.ts');
      writeFileSync(path, `import { step } from './step';\n${readFileSync(path, 'utf8')}`);
    },
    edits: [
      {},
      { 'raft/step.ts': step("throw new Error('a new file');") },
      { 'raft/step/package.json': '{ "main": "b.ts" }', 'raft/step/b.ts': step("throw new Error('another main');") },
      { 'raft/step/index.ts': `\n${step("throw new Error('an edit');")}` },
    ],
    undo: (folder: string) => {
      for (const file of ['raft/step.ts', 'raft/step/package.json']) rmSync(join(folder, file), { force: true });
      changeFiles(folder, { 'raft/step/index.ts': step('') });
    },
    steps: 12,
  },
  Go: {
    source: packagePath('reference', 'go'),
    changes: {
      'elsewhere/knob.go': knob(''),
      'src/raft/turn.go': 'package raft\n\nimport "6.824/knob"\n\nfunc turn() { knob.Turn() }\n',
      'src/raft/replication.go': ['rf.role = leader\n', 'rf.role = leader\nturn()\n'],
    },
    finish: (folder: string) => symlinkSync('../elsewhere', join(folder, 'src', 'knob')),
    edits: [
      {},
      { 'elsewhere/knob.go': knob('panic("behind a link")') },
      { 'elsewhere/more.go': 'package knob\n\nfunc init() { panic("a new file") }\n' },
    ],
    undo: (folder: string) => {
      rmSync(join(folder, 'elsewhere/more.go'), { force: true });
      changeFiles(folder, { 'elsewhere/knob.go': knob('') });
    },
    steps: 4,
  },
};

type Language = (typeof LANGUAGES)[keyof typeof LANGUAGES];

function solutionIn({ source, changes, finish }: Language): string {
  const folder = folderWith({});
  cpSync(source, folder, { recursive: true });
  changeFiles(folder, changes);
  finish(folder);
  return folder;
}

function filesIn(home: string): string[] {
  const paths = readdirSync(join(home, 'labs')).map((name) => join(home, 'labs', name));
  return paths.filter((path) => statSync(path).isFile()).sort();
}

/** Everything that a command says with the cache in a folder, but for real times. */
async function reportOf(cwd: string, home: string, ...words: string[]) {
  const env = { XDG_CACHE_HOME: home, LABS_NO_CACHE: undefined, CI: undefined };
  const { stdout, ...rest } = await labs([...COMMAND, ...words], { cwd, env });
  return { ...rest, json: JSON.parse(stdout || '{}', (key, value) => (key === 'durationMs' ? 0 : value)) };
}

/** The new content of a file, given its present one, an earlier one, and that of another file. */
const DAMAGES: Record<string, (content: Buffer, earlier: Buffer, other: Buffer) => Buffer | undefined> = {
  emptied: () => Buffer.alloc(0),
  cut: (content) => content.subarray(0, content.length / 2),
  zeroed: (content) => Buffer.alloc(content.length),
  flipped: (content) => Buffer.from(content.map((byte, at) => (at === content.length >> 1 ? byte ^ 1 : byte))),
  deleted: () => undefined,
  outdated: (_, earlier) => earlier,
  swapped: (_, __, other) => other,
};

for (const [name, language] of Object.entries(LANGUAGES)) {
  describe.skipIf(name === 'Go' && !hasGo())(`in ${name}`, () => {
    test(`the report is that of an empty cache, whatever happens to the cache between edits (seed ${SEED})`, async () => {
      const [folder, home] = [solutionIn(language), folderWith({})];
      const edit = (number: number) => {
        language.undo(folder);
        changeFiles(folder, language.edits[number]);
      };
      // Each edit follows a run whose build is cached and intact, so a key that lacks an input would show.
      const expected = [await reportOf(folder, home)];
      for (let number = 1; number < language.edits.length; number++) {
        edit(number);
        expected.push(await reportOf(folder, folderWith({})));
        expect(await reportOf(folder, home), `edit ${number}`).toEqual(expected[number]);
        edit(0);
        expect(await reportOf(folder, home)).toEqual(expected[0]);
      }
      expect(expected.map(({ exitCode }) => exitCode !== 0)).toEqual(language.edits.map((_, number) => number > 0));

      const damage = fc.option(fc.constantFrom(...Object.keys(DAMAGES)), { freq: 2 });
      const drawn = fc.tuple(fc.nat(language.edits.length - 1), fc.array(damage, { minLength: 40, maxLength: 40 }));
      const earliest = new Map<string, Buffer>();
      for (const [at, [number, damages]] of (
        await fc.sample(drawn, { seed: SEED, numRuns: language.steps })
      ).entries()) {
        const paths = filesIn(home);
        const contents = paths.map((path) => readFileSync(path));
        for (const [i, path] of paths.entries()) {
          if (!earliest.has(path)) earliest.set(path, contents[i]);
          const how = damages[i % damages.length];
          if (how === null) continue;
          const content = DAMAGES[how](contents[i], earliest.get(path), contents.at(i - 1));
          if (content === undefined) rmSync(path);
          else writeFileSync(path, content);
        }
        edit(number);
        expect(await reportOf(folder, home), `step ${at}`).toEqual(expected[number]);
      }
    });

    // One kind of file at a time: with its manifest damaged, too, nobody would look at a build.
    const kinds = name === 'Go' ? [/\.wasm$/, /go-rewritten-/, /go-prepare-/] : [/\.js$/, /\.js\.map$/];
    test('a build, a map or a tool that is empty or cut is made again', async () => {
      const [folder, home] = [solutionIn(language), folderWith({})];
      changeFiles(folder, language.edits[1]);
      const expected = await reportOf(folder, home);
      for (const kind of kinds) {
        for (const how of ['emptied', 'cut']) {
          const paths = filesIn(home).filter((path) => kind.test(path));
          expect(paths).not.toEqual([]);
          for (const path of paths) writeFileSync(path, DAMAGES[how](readFileSync(path)));
          // The tools are needed only for a new build.
          const words = kind.source.startsWith('go-') ? ['--no-cache'] : ['--no-cached-results'];
          expect(await reportOf(folder, home, ...words), `${kind} ${how}`).toEqual(expected);
        }
      }
    });

    test.skipIf(!HAS_SANDBOX).each(['full', 'read-only'])('a cache that is %s gives the verdict', (state) => {
      const home = folderWith({ 'labs/pruned': '' });
      const mount = state === 'full' ? ['--size', '4096', '--tmpfs', home] : ['--ro-bind', home, home];
      const fill = state === 'full' ? 'head -c 4096 /dev/zero >"$XDG_CACHE_HOME/filler"; ' : '';
      const command = ['sh', '-c', `${fill}exec "$@"`, 'sh', process.execPath, packagePath('bin', 'labs.js')];
      const { LABS_NO_CACHE, CI, ...env } = process.env;
      const { status, stderr } = spawnSync('bwrap', ['--dev-bind', '/', '/', ...mount, ...command, ...COMMAND], {
        cwd: language.source,
        env: { ...env, XDG_CACHE_HOME: home },
        encoding: 'utf8',
      });
      expect([status, withoutProgress(stderr)]).toEqual([0, '']);
    });
  });
}
