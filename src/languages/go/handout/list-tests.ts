import { createHash } from 'node:crypto';
import { type Dirent, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { listNames } from '../../../base/first-names.ts';
import { groupBy } from '../../../base/group-by.ts';
import { orElse } from '../../../base/or-else.ts';
import { remembered } from '../../../base/remembered.ts';
import type { ListedTest } from '../../../runner/config/handout-reader.ts';
import type { Original } from '../../../testkit/lab-test/original.ts';
import { compiledFiles, type GoFile, type TestBuild } from './compiled-files.ts';
import { LAB } from './student-globs.ts';

/** The reasons for which a test is left out. */
const LEFT_OUT: Record<NonNullable<ListedTest['leftOut']>, string> = {
  constraints: 'their build constraints exclude them on Linux',
  library: 'they test MIT’s own code, and run only if the config gives them points',
  plugins: 'they build Go plugins, and run only if you name the part mr',
};

const NAMES_MAX = 10;

/** Packages of MIT's handouts that have tests of themselves, which nobody grades. */
const LIBRARIES = ['labgob', 'labrpc', 'shardcfg', 'porcupine', 'tester1'];
/** Packages of MIT's tester. */
const TESTER = ['labrpc', 'tester1', 'kvtest1'];
const GLANCE_DEPTH_MAX = 6;
const FILE_BYTES_MAX = 5_000_000;
const DIGEST_CHARS = 6;

const COMMENT_OR_LITERAL = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|`[^`]*`?|"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?/g;
const TEST = /\bfunc\s+(Test(?!\p{Ll})[\p{L}\p{Nd}_]*)\s*\([^()*]{0,100}\*\s*(?:\w+\.)?T[\s,]*\)/gu;

/**
 * The test functions in a folder and below it, in the order of `go test`. Nothing is built: every command needs the list
 * before it starts, also on a computer without Go or a sandbox.
 *
 * @param depthMax the levels of folders below the top to look into.
 */
export function listTests(top: string, build: TestBuild, depthMax = Number.POSITIVE_INFINITY): ListedTest[] {
  const entriesOf = remembered((folder: string) => readEntries(join(top, folder)));
  const sourcesOf = remembered((folder: string) => readSources(join(top, folder), entriesOf(folder)));
  const below = (folder: string, depth: number): string[] => {
    const inner = entriesOf(folder).filter((entry) => entry.isDirectory() && depth < depthMax);
    return [folder, ...inner.flatMap(({ name }) => below(posix.join(folder, name), depth + 1))];
  };
  const folders = below('.', 0);
  const tested = folders.filter((folder) => entriesOf(folder).some(({ name }) => name.endsWith('_test.go')));
  const testingIn = (folder: string) =>
    sourcesOf(folder).filter(({ text, tests }) => tests.length > 0 || text.includes('"testing"'));
  const ofTester = folders.filter((folder) => TESTER.includes(posix.basename(folder))).flatMap(sourcesOf);
  const compiled = compiledFiles([...tested.flatMap(testingIn), ...ofTester], build);
  const isFromMit = folders.some(
    (folder) => LAB.test(posix.basename(folder)) || existsSync(join(top, folder, 'labrpc', 'test_test.go')),
  );
  return tested.flatMap((folder) => {
    const tester = [...testingIn(folder), ...ofTester].filter((each) => compiled.has(each) && each.tests.length === 0);
    const ofFolder = isFromMit ? reasonToLeaveOut(top, folder) : undefined;
    return sourcesOf(folder).flatMap((source) => {
      const digest = source.tests.length === 0 ? '' : digestOf([source, ...tester]);
      const file = posix.join(folder, source.name);
      const leftOut = compiled.has(source) ? ofFolder : 'constraints';
      return source.tests.map((name) => ({ package: folder, name, file, digest, ...(leftOut && { leftOut }) }));
    });
  });
}

/** The tests not far below a folder that may be anything, such as somebody's home. Go is not asked. */
export function glanceAtTests(folder: string): ListedTest[] {
  return listTests(folder, { machine: 'wasm' }, GLANCE_DEPTH_MAX).filter(isBuilt);
}

export function isBuilt({ leftOut }: ListedTest): boolean {
  return leftOut !== 'constraints';
}

/**
 * One sentence for each reason for which some tests are left out. A whole package goes by its own name.
 *
 * @param planned the tests that run all the same.
 */
export function describeLeftOut(tests: readonly ListedTest[], planned: readonly Original[] = []): string[] {
  const runs = (test: ListedTest) => planned.some((each) => each.package === test.package && each.name === test.name);
  return Object.entries(LEFT_OUT).flatMap(([reason, words]) => {
    const own = tests.filter((test) => test.leftOut === reason && !runs(test));
    const names = new Set(own.map((test) => (isBuilt(test) ? `${test.package}/*` : `${test.name} (${test.file})`)));
    return names.size === 0 ? [] : `these tests are left out: ${listNames([...names], NAMES_MAX)}; ${words}`;
  });
}

function reasonToLeaveOut(top: string, folder: string): ListedTest['leftOut'] {
  if (folder.split('/').some((name) => LIBRARIES.includes(name))) return 'library';
  return posix.basename(folder) === 'mr' && existsSync(join(top, folder, '..', 'mrapps')) ? 'plugins' : undefined;
}

/** The entries of a folder that Go looks at. Go skips a folder that it may not read, too. */
function readEntries(folder: string): Dirent[] {
  return orElse(() => readdirSync(folder, { withFileTypes: true }), [])
    .filter(({ name }) => !/^([._]|(testdata|vendor|node_modules)$)|@v\d/.test(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

interface Source extends GoFile {
  tests: string[];
}

function readSources(folder: string, entries: readonly Dirent[]): Source[] {
  return entries.flatMap(({ name }) => {
    const file = name.endsWith('.go') ? statSync(join(folder, name), { throwIfNoEntry: false }) : undefined;
    if (!file?.isFile() || file.size > FILE_BYTES_MAX) return [];
    const text = readFileSync(join(folder, name), 'utf8').replaceAll('\r', '');
    const code = name.endsWith('_test.go') ? text.replaceAll(COMMENT_OR_LITERAL, ' ') : '';
    const tests = [...code.matchAll(TEST)].map(([, test = '']) => test);
    return { name, text, tests };
  });
}

function digestOf(sources: readonly Source[]): string {
  const hash = createHash('sha256');
  for (const { text } of sources) hash.update(text);
  return hash.digest('hex').slice(0, DIGEST_CHARS);
}

/** The part that a test's name ends with: `3B` for `TestBackup3B`. */
export function partInName({ name }: ListedTest): string | undefined {
  return /\d[A-E]{1,2}$/.exec(name)?.[0];
}

/** The part of a test that no config has placed: the one in its name, or else its package. */
export function usualPart(test: ListedTest): string {
  if (test.leftOut === 'plugins') return '1';
  // MIT's Lab 2 has two packages, and no number in its names.
  if (/(^|\/)kvsrv1(\/lock)?$/.test(test.package)) return '2';
  return partInName(test) ?? (test.package === '.' ? 'tests' : asWord(posix.basename(test.package)));
}

/** Gives tests their ids. Namesakes in one part are told apart by their packages: `lab3/paxos.TestBasic`. */
export function nameTests(
  tests: readonly ListedTest[],
  partFor: (test: ListedTest) => string,
): Map<ListedTest, Original> {
  const named = new Map<ListedTest, Original>();
  for (const [id, namesakes] of groupBy(tests, (test) => `${partFor(test)}/${nameInId(test)}`)) {
    const areApart = new Set(namesakes.map((test) => posix.basename(test.package))).size === namesakes.length;
    // A package and its external tests may each have a function of one name. `-run` takes both.
    const byPackage = groupBy(namesakes, (test) => test.package);
    for (const [folder, [test]] of byPackage) {
      const longId = `${partFor(test)}/${asWord(areApart ? posix.basename(folder) : folder)}.${nameInId(test)}`;
      named.set(test, {
        id: byPackage.size === 1 ? id : longId,
        package: folder,
        name: test.name,
        digest: test.digest,
      });
    }
  }
  return named;
}

/** The last slash of an id ends its part, so a subtest has a dot there. Tokens and lists have a use for `@` and `,`. */
function nameInId({ name }: ListedTest): string {
  return name.replaceAll(/[@,]/g, encodeURIComponent).replaceAll('/', '.');
}

function asWord(path: string): string {
  return path.replaceAll(/[^\w-]/g, '-');
}
