import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { filesBelow } from '../../../src/base/files-below.ts';
import { orNothing } from '../../../src/runner/submission/or-nothing.ts';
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
    Saved the old one/lab.ts as one/lab.ts.mine, because it may have your work.
    Saved the old one/stubs/one.ts as one/stubs/one.ts.mine, because it may have your work.
    Your one.ts is unchanged: compare it with the new stub one/stubs/one.ts."
  `);
  expect(contentsOf(mine)).toMatchObject({
    ...before,
    'one/lab.ts.mine': 'broken(',
    'one/stubs/one.ts': 'export function makeServer(env) {}\n',
    'helper.ts': 'export {};\n',
  });
  expect(existsSync(join(mine, 'one-types.ts'))).toBe(false);
  const renewed = contentsOf(mine);
  expect((await init('mine --lab one')).stdout).toMatch(/^The lab one is up to date\.\n\n/);
  expect(contentsOf(mine)).toEqual(renewed);
});

const PLACES = [
  'lab.ts',
  'instructions.md',
  'helpers.ts',
  'lib',
  'lib/ids.ts',
  'plan.svg',
  'stubs/one.ts',
  'lab.ts.mine',
];
const step = fc.oneof(
  fc.record({
    student: fc.constantFrom('edits', 'links', 'deletes', 'commits on Windows'),
    place: fc.constantFrom(...PLACES),
  }),
  fc.record({ student: fc.constantFrom('loses the record', 'renews from the own copy') }),
  fc.record({ imports: fc.subarray(['helpers.ts', 'lib/ids.ts']), hasPicture: fc.boolean() }),
);

test('whatever a student and a lecturer do in turns, renewing keeps all work, and says where', async () => {
  const property = fc.asyncProperty(fc.array(step, { minLength: 4, maxLength: 8 }), async (steps) => {
    const { cwd, mine, init } = course({});
    const lab = join(mine, 'one');
    await init('mine --lab one');
    const placesOf = (work: string) =>
      Object.entries(contentsOf(mine)).flatMap(([path, text]) => (text.includes(work) ? path : []));
    const works: string[] = [];
    for (const [turn, each] of [...steps, { imports: ['helpers.ts'], hasPicture: true }].entries()) {
      if ('place' in each) {
        const [path, work] = [join(lab, each.place), `// Work ${turn}.`];
        const text = orNothing(() => readFileSync(path, 'utf8')) ?? '';
        orNothing(() => {
          mkdirSync(dirname(path), { recursive: true });
          if (each.student === 'edits') writeFileSync(path, `${text}${work}\n`);
          else if (each.student === 'commits on Windows')
            writeFileSync(path, text.replaceAll('\n', '\r\n'), { flag: 'r+' });
          else rmSync(path, { force: true });
          if (each.student !== 'links') return;
          write(mine, { [`notes-${turn}.md`]: work });
          symlinkSync(join(mine, `notes-${turn}.md`), path);
        });
        works.push(work);
      } else if ('student' in each) {
        if (each.student === 'loses the record') rmSync(join(lab, '.handed-out'), { force: true });
        else await init('mine --lab mine/one');
      } else {
        const imports = each.imports.map((path) => `import './${path}';`).join('');
        const given: Files = {
          ...labCalled('one', '', `${imports} // Version ${turn}.`),
          ...Object.fromEntries(each.imports.map((path) => [`one/${path}`, `// Version ${turn}.\n`])),
          ...(each.hasPicture && {
            'one/instructions.md': '![A plan](plan.svg)',
            'one/plan.svg': `<svg>${turn}</svg>`,
          }),
        };
        write(cwd, given);
        const before = works.map(placesOf);
        const { stdout, stderr, exitCode } = await init('mine --lab one');
        expect(exitCode, stderr).toBe(0);
        expect(contentsOf(mine)).toMatchObject(given);
        for (const [index, work] of works.entries()) {
          expect(placesOf(work)).toHaveLength(before[index].length);
          for (const path of placesOf(work).filter((place) => !before[index].includes(place)))
            expect(stdout.replaceAll(/\s+/g, ' ')).toContain(` as ${/.*\.mine(-\d+)?/.exec(path)?.[0]},`);
        }
      }
    }
  });
  await fc.assert(property, { numRuns: 6 });
});

test('what the student has not touched is replaced or removed without a copy, even after git has changed its line ends', async () => {
  const { cwd, init } = course({
    ...labCalled('one', '', "import './old.ts';"),
    'one/old.ts': '// Hidden from now on.\n',
  });
  await init('new --lab one');
  write(cwd, { 'new/one/lab.ts': readFileSync(join(cwd, 'one/lab.ts'), 'utf8').replaceAll('\n', '\r\n') });
  write(cwd, labCalled('one'));
  expect((await init('new --lab one')).stdout.split('\n\n')[0]).toMatchInlineSnapshot(`
    "Renewed the tests and the instructions of one.
    Removed one/old.ts, which the lab no longer has."
  `);
});

test('without a record, the types of an earlier labs are known from its archive, and edited ones are saved', async () => {
  const { cwd, init } = course({});
  await init('new --lab one');
  rmSync(join(cwd, 'new/one/.handed-out'));
  write(cwd, { 'package/package.json': '{}', 'package/dist/sdk/lab.d.ts': '// Earlier.\n' });
  execFileSync('tar', ['-czf', 'new/.labs/labs.tgz', 'package'], { cwd });
  write(cwd, { 'new/types/labs/lab.d.ts': '// Earlier.\n', 'new/types/labs/node.d.ts': '// Mine.\n' });
  await init('new --lab one');
  expect(filesBelow(join(cwd, 'new')).filter((path) => path.includes('.mine'))).toEqual(['types/labs/node.d.ts.mine']);
});

test('a handout has the files that links lead to, no backups, and none of the lectures’ systems', async () => {
  const { cwd, init } = course({ 'one/stubs/one.ts~': '// Solved.', 'shared/ids.ts': 'export {};\n' });
  symlinkSync('../../shared/ids.ts', join(cwd, 'one/stubs/ids.ts'));
  expect((await init('new --lab one')).stderr).toMatchInlineSnapshot(`
    "note: left out one/stubs/one.ts~, which looks like a backup or a tool’s file
    "
  `);
  const files = filesBelow(join(cwd, 'new'));
  expect(files.filter((path) => /~|ids/.test(path))).toEqual(['ids.ts', 'one/stubs/ids.ts']);
  files.push(...execFileSync('tar', ['-tzf', 'new/.labs/labs.tgz'], { cwd, encoding: 'utf8' }).split('\n'));
  expect(files).toContain('package/bin/labs.js');
  expect(files.filter((path) => path.includes('/systems/'))).toEqual([]);
});

test('a new lab keeps the config’s keys, and writes neither over a file nor through a link', async () => {
  const { mine, init } = course({ ...labCalled('two', "buildsOn: ['one'],"), 'mine/two-types.ts': '// Mine.\n' });
  symlinkSync('later.ts', join(mine, 'two.ts'));
  expect((await init('mine --lab two')).stdout).toMatch(/Your two-types.ts is unchanged.*Your two.ts is unchanged/s);
  const after = contentsOf(mine);
  expect(after['grading.config.json']).toMatch(/\/\/ Mine\..*"one",\s*"two".*"seeds": 7/s);
  expect([after['two-types.ts'], after['later.ts']]).toEqual(['// Mine.\n', undefined]);
});

test('a workspace for our labs keeps them, and its copy of labs loses the lectures’ systems', async () => {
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
