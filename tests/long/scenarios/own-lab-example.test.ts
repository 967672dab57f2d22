import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { filesBelow } from '../../../src/base/files-below.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { folderWith, labs, stable } from '../../cli/labs.ts';
import { installation } from '../../installation.ts';
import { withoutShortcuts } from '../../tiny-lab.ts';

const home = folderWith({});
const course = join(home, 'course');
const { install, succeed, type } = installation(home);
const TSC = `node ${packagePath('node_modules', 'typescript', 'bin', 'tsc')}`;

beforeAll(() => {
  install();
  succeed('labs init course --example-lab');
});

/** A copy of the example, to be changed. */
function copyOfCourse(): string {
  const folder = folderWith({});
  cpSync(course, folder, { recursive: true });
  return folder;
}

test('the example has sound types, and its tests pass the solution and catch the stubs and every bug', () => {
  succeed(TSC, course);
  // Standard error has the progress, which depends on the machine's speed.
  expect(
    withoutShortcuts(succeed('labs selfcheck --language typescript --reference-seeds 2 --jobs 1 2>/dev/null', course)),
  ).toMatchInlineSnapshot(`
    "pb
      ✓ solution         passes 15 of 15 tests, in 30 runs
      ✓ stubs            fail 15 of 15 tests with points
      ✓ own-backup       fails views/first-views
      ✓ early-promotion  fails views/unacknowledged
      ✓ idle-promotion   fails views/both-die
      ✓ same-name        fails store/quick-restart
      ✓ local-get        fails store/old-primary
      ✓ values-only      fails store/lost-replies
      ✓ early-ack        fails store/slow-transfer
      ✓ late-transfer    fails store/late-requests
      ✓ any-order        fails store/one-order

    11 of 11 checks pass
    "
  `);
});

test('a student gets the public tests and nothing of the staff’s, and can pass them', () => {
  const cwd = copyOfCourse();
  writeFileSync(join(cwd, 'pb', 'names.ts'), 'export type Name = string;\n');
  writeFileSync(join(cwd, 'pb', 'notes.ts'), '// Only for the staff.\n');
  appendFileSync(join(cwd, 'pb', 'lab.ts'), "export type { Name } from './names.ts';\n");
  succeed('labs init handout --lab pb', cwd);
  const handout = join(cwd, 'handout');
  expect(filesBelow(handout).filter((path) => !/^(types|pb\/stubs)\//.test(path))).toMatchInlineSnapshot(`
    [
      ".github/workflows/labs.yml",
      ".gitignore",
      ".labs/labs.tgz",
      "README.md",
      "clerk.ts",
      "grading.config.json",
      "labs.test.ts",
      "package.json",
      "pb/.handed-out",
      "pb/.solved",
      "pb/instructions.md",
      "pb/lab.ts",
      "pb/names.ts",
      "pb.ts",
      "protocol.ts",
      "server.ts",
      "tsconfig.json",
      "view-service.ts",
      "vitest.config.js",
    ]
  `);
  succeed(TSC, handout);
  expect(succeed('labs list', handout)).not.toContain('late-requests');
  expect(type('labs test views', handout)).toMatch(/^1: .*not begun: start with the stubs that pb\.ts exports/);
  expect(type('labs selfcheck', handout)).toMatch(/^2: .*needs the folder pb.solution/);

  cpSync(join(cwd, 'pb', 'solution'), handout, { recursive: true });
  succeed('labs test all --seeds 1', handout);
});

test.for([
  ["import './solution/protocol.ts';", 'pb/solution/protocol.ts, which students must not get'],
  ["import type { Store } from './solution/store.ts';", 'pb/solution/store.ts, which students must not get'],
  ["import './bugs.json';", 'pb/bugs.json, which students must not get'],
  ["import './hidden.ts';", 'pb/hidden.ts, which students must not get'],
])('no workspace is written for a lab with %s', async ([line, reason]) => {
  const cwd = copyOfCourse();
  appendFileSync(join(cwd, 'pb', 'lab.ts'), `${line}\n`);
  const { exitCode, stderr } = await labs(['init', 'handout', '--lab', 'pb'], { cwd });
  expect(stderr).toContain(`pb/lab.ts imports ${reason}`);
  expect(exitCode).toBe(2);
  expect(filesBelow(cwd).filter((path) => path.startsWith('handout'))).toEqual([]);
});

test('selfcheck tells of a test that the solution fails, one that the stubs pass, and a bug that goes unnoticed', async () => {
  const cwd = copyOfCourse();
  const lab = readFileSync(join(cwd, 'pb', 'lab.ts'), 'utf8').replace(/, faults: \{.*?\}/, '');
  const tests = `
    lab.test('views/too-little', (cluster) => cluster.sleep(1));
    lab.test('views/too-much', async () => assert.fail('nobody passes'));`;
  writeFileSync(join(cwd, 'pb', 'lab.ts'), lab + tests);
  const patches = [{ file: 'protocol.ts', find: 'CALL_MS = 500', replace: 'CALL_MS = 400' }];
  const bugs = [{ id: 'harmless', title: 'calls end sooner', test: 'store/basic', patches }];
  writeFileSync(join(cwd, 'pb', 'bugs.json'), JSON.stringify(bugs));
  const { exitCode, stdout } = await labs(
    ['selfcheck', '--language', 'typescript', '--seeds', '1', '--reference-seeds', '1', '-j', '1'],
    { cwd },
  );
  expect(withoutShortcuts(stdout)).toMatchInlineSnapshot(`
    "pb
      ✗ solution        passes 16 of 17 tests, in 17 runs
          views/too-much at seed 1: the test’s assertion fails: “nobody passes”
      ✗ stubs           fail 16 of 17 tests with points
          views/too-little at seed 1: passed
      ✗ harmless        is not caught by store/basic: calls end sooner

    0 of 3 checks pass
    "
  `);
  expect(exitCode).toBe(1);
});

test('a mistake in bugs.json is told with the line of its bug', async () => {
  const cwd = copyOfCourse();
  const path = join(cwd, 'pb', 'bugs.json');
  const text = readFileSync(path, 'utf8');
  const errors: string[] = [];
  for (const [find, replace] of [
    ['"acknowledged: transferred"', '"no such text"'],
    ['"store/old-primary"', '"store/old-primry"'],
    ['"id": "same-name"', '"id": "own-backup"'],
    ['"patches"', '"patch"'],
    ['"view-service.ts"', '"views.ts"'],
  ]) {
    writeFileSync(path, text.replace(find, replace));
    const { exitCode, stderr } = await labs(['selfcheck'], { cwd });
    errors.push(`${exitCode} ${stable(stderr, cwd).split(/\n| known:/)[0]}`);
  }
  expect(errors).toMatchInlineSnapshot(`
    [
      "2 error: pb/bugs.json:74: server.ts contains "no such text" 0 times, not once",
      "2 error: pb/bugs.json:50: there is no test 'store/old-primry'; did you mean 'store/old-primary'?",
      "2 error: pb/bugs.json:38: an earlier bug has the id 'own-backup', too",
      "2 error: pb/bugs.json:2: patches: Invalid input: expected array, received undefined",
      "2 error: pb/bugs.json:2: the solution has no file views.ts",
    ]
  `);
});
