import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { filesBelow } from '../../../src/base/files-below.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';

type Files = Record<string, string>;

function labCalled(name: string, keys = '', imports = ''): Files {
  return {
    [`${name}/lab.ts`]: `import { defineLab } from 'labs/lab';${imports}
export const lab = defineLab({ name: '${name}', title: 'A lab', ${keys}
  nodes: { server: { make: 'makeServer', count: 1 } }, parts: { 'of-${name}': { title: 'A part' } } });
lab.test('of-${name}/sleeps', (cluster) => cluster.sleep(1));
`,
    [`${name}/instructions.md`]: '# A lab\n',
    [`${name}/stubs/${name}.ts`]: 'export function makeServer() {}\n',
    [`${name}/stubs/${name}-types.ts`]: 'export type Id = number;\n',
  };
}

function write(folder: string, files: Files): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

function contentsOf(folder: string): Files {
  return Object.fromEntries(filesBelow(folder).map((path) => [path, readFileSync(join(folder, path), 'latin1')]));
}

/** A student's workspace with the lab `one`, beside the lecturer's folders. */
function course(files: Files) {
  const cwd = folderWith({
    ...labCalled('one'),
    ...Object.fromEntries(Object.entries(labCalled('one')).map(([path, text]) => [`mine/${path}`, text])),
    'mine/grading.config.json': '{\n  // Mine.\n  "version": 1,\n  "labs": ["one"],\n  "seeds": 7\n}\n',
    'mine/one.ts': '// My solution.\n',
    ...files,
  });
  return { cwd, mine: join(cwd, 'mine'), init: (line: string) => labs(`init ${line}`.split(' '), { cwd }) };
}

test('renewing replaces a broken test, and leaves code, removed stubs and the config alone', async () => {
  const { cwd, mine, init } = course({ 'mine/one/notes.ts': '// Mine.\n' });
  const before = contentsOf(mine);
  write(mine, { 'one/lab.ts': 'broken(' });
  write(cwd, { 'one/stubs/one.ts': 'export function makeServer(env) {}\n', 'one/stubs/helper.ts': 'export {};\n' });
  const { stdout } = await labs(['init', '.', '--lab', '../one'], { cwd: mine });
  expect(stdout.split('\n\n')[0]).toMatchInlineSnapshot(`
    "Renewed the tests and the instructions of one.
    Your one.ts is unchanged: compare it with the new stub one/stubs/one.ts."
  `);
  expect(contentsOf(mine)).toMatchObject({
    ...before,
    'one/stubs/one.ts': 'export function makeServer(env) {}\n',
    'helper.ts': 'export {};\n',
  });
  expect(existsSync(join(mine, 'one-types.ts'))).toBe(false);
  const renewed = contentsOf(mine);
  expect((await init('mine --lab one')).stdout).toMatch(/^The lab one is up to date\.\n\n/);
  expect(contentsOf(mine)).toEqual(renewed);
});

test('a new lab keeps the config’s keys, and writes neither over a file nor through a link', async () => {
  const { mine, init } = course({ ...labCalled('two', "buildsOn: ['one'],"), 'mine/two-types.ts': '// Mine.\n' });
  symlinkSync('later.ts', join(mine, 'two.ts'));
  expect((await init('mine --lab two')).stdout).toMatch(/Your two-types.ts is unchanged.*Your two.ts is unchanged/s);
  const after = contentsOf(mine);
  expect(after['grading.config.json']).toMatch(/\/\/ Mine\..*"one",\s*"two".*"seeds": 7/s);
  expect([after['two-types.ts'], after['later.ts']]).toEqual(['// Mine.\n', undefined]);
});

test('a workspace for our labs keeps them, and its copy of labs loses the solutions', async () => {
  const { cwd, init } = course(labCalled('two', "buildsOn: ['kvraft'],"));
  await init('ours');
  const before = contentsOf(join(cwd, 'ours'));
  expect((await init('ours --lab two')).exitCode).toBe(0);
  const after = contentsOf(join(cwd, 'ours'));
  expect(Object.keys(before).filter((path) => before[path] !== after[path])).toEqual([
    '.labs/labs.tgz',
    'grading.config.json',
    'labs.test.ts',
    'tsconfig.json',
  ]);
  expect(after['labs.test.ts']).toBe(
    `${before['labs.test.ts']}describe('of-two A part', () => test.for(testsOf('of-two'))('%s', run));\n`,
  );
  expect((await labs(['list'], { cwd: join(cwd, 'ours') })).stdout).toMatch(/3A.*of-two\/sleeps/s);
});

const TWO = labCalled('two');
const ON_RAFT = labCalled('two', "buildsOn: ['raft'],");
const ON_ONE = labCalled('two', "buildsOn: ['one'],");

test.for<[string, Files, string]>([
  ['new --lab two', ON_RAFT, "builds on 'raft', which the workspace does not have"],
  ['new --lab two --course 2026', labCalled('two', "buildsOn: ['kvraft'],"), "builds on 'kvraft'"],
  ['new --lab two', ON_ONE, "cannot build on 'one', which the workspace does not have"],
  ['new --lab two one', ON_ONE, '--lab EARLIER LATER'],
  ['new --lab two --course 2022', { ...ON_RAFT, 'two/stubs/raft.ts': '// Solved.' }, 'another lab’s file'],
  ['new --lab two --course 2022', { ...TWO, 'two/stubs/raft.ts': '// Solved.' }, 'another lab’s file'],
  ['new --lab two --course 2022', { ...ON_RAFT, 'two/stubs/raft/log.ts': '// Solved.' }, 'another lab’s file'],
  ['mine --lab two', { ...ON_ONE, 'two/stubs/one-types.ts': '// Solved.' }, 'another lab’s file'],
  ['mine --lab two --go', TWO, 'which is in TypeScript'],
  ['mine --lab two --course 2022', TWO, 'which has none of our labs'],
  ['mine --lab two', labCalled('two', "languages: ['go'],"), 'must be solved in Go'],
  ['mine --lab two', { ...TWO, 'two/lab.ts': TWO['two/lab.ts'].replaceAll('of-two', 'of-one') }, 'another part'],
  ['mine --lab two', { ...TWO, 'mine/two/instructions.md': 'Mine.' }, 'never overwritten'],
  ['mine --lab one', { ...labCalled('one', '', "import '../one.ts';"), 'one.ts': '' }, 'never overwritten'],
  ['mine --lab one', { 'mine/one/hidden.ts': '' }, 'which students must not get'],
  ['mine --lab one', { 'mine/grading.config.json': '{' }, 'not a valid config'],
])('labs init %s is refused, and changes nothing: %#', async ([line, files, words]) => {
  const { cwd, init } = course(files);
  const before = contentsOf(cwd);
  const { exitCode, stderr } = await init(line);
  expect([exitCode, stderr.replaceAll(/\s+/g, ' ')]).toEqual([2, expect.stringContaining(words)]);
  expect(contentsOf(cwd)).toEqual(before);
});

test.for<[Files, string]>([
  [labCalled('two', "buildsOn: ['rafft'],"), "two/lab.ts:2: the lab 'two' cannot build on 'rafft'"],
  [labCalled('two', "buildsOn: ['two'],"), "cannot build on 'two'"],
  [labCalled('two', "buildsOn: 'one',"), 'an array with the names of earlier labs'],
  [{ ...labCalled('two', '', "import '../one/solution/one.ts';"), 'one/solution/one.ts': '' }, 'only the staff have'],
])('a mistake about earlier labs stops every command: %#', async ([files, words]) => {
  const { cwd, mine } = course({ ...files, 'grading.config.json': '{ "version": 1, "labs": ["one", "two"] }' });
  rmSync(mine, { recursive: true });
  const { exitCode, stderr } = await labs(['list'], { cwd });
  expect([exitCode, stderr.replaceAll(/\s+/g, ' ')]).toEqual([2, expect.stringContaining(words)]);
});
