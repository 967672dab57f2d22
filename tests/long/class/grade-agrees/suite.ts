import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { GO_BUGS } from '../../../../reference/planted-bugs/go/index.ts';
import { labBug } from '../../../../reference/planted-bugs/labs/index.ts';
import { known } from '../../../../src/base/assert.ts';
import { expandParts, findTest } from '../../../../src/config/names.ts';
import { testsOf } from '../../../../src/labs/courses/course.ts';
import { findCourse } from '../../../../src/labs/courses/registry.ts';
import type { ReportDocument } from '../../../../src/report/document.ts';
import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';
import { writePatched } from '../../../../src/submission/source-patch.ts';
import { partOf } from '../../../../src/testkit/lab-test/lab-test.ts';
import { folderWith, labs } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';
import { gradesIn } from '../../../hostile/thieves.ts';
import { copyOf, digestsFileOf, REFERENCES, type Write } from '../../../references.ts';
import type { Shard } from '../../../shard.ts';

function runsOf({ parts }: ReportDocument) {
  return parts.flatMap(({ tests }) =>
    tests.map(({ id, seed, status, earned, digest, failure }) => ({
      id,
      seed,
      status,
      earned,
      digest,
      failure: failure?.message,
    })),
  );
}

/** A class of one student. */
function classWith(write: Write, config: object): string {
  const folder = folderWith({ 'grading.config.json': JSON.stringify({ version: 1, seeds: 1, ...config }) });
  write(join(folder, 'class', 'student'));
  return folder;
}

/** Grades in the sandbox, with default limits. */
async function gradeIn(folder: string) {
  return known((await gradesIn(folder)).submissions[0], 'graded submission');
}

/** Tests the submission as its student does. */
async function testIn(folder: string, names: readonly string[]) {
  const args = [
    'test',
    ...names,
    '--submission',
    join(folder, 'class', 'student'),
    '--jobs',
    '1',
    '--reporter',
    'json',
  ];
  const { stdout, stderr } = await labs(args, { cwd: folder });
  expect(stdout, stderr).not.toBe('');
  const report: ReportDocument = JSON.parse(stdout);
  return { report, earned: report.summary.earned };
}

async function expectSameRuns(folder: string, names: readonly string[], graded: ReportDocument): Promise<void> {
  expect(runsOf(graded)).toEqual(runsOf((await testIn(folder, names)).report));
}

/**
 * Expects full marks, and the digests that `labs test` gave when they were stored. `labs test` runs again only if they
 * differ, so that `--update` stores nothing on which the two commands disagree.
 */
async function expectFullMarks(reference): Promise<void> {
  const { name, year, names, write } = reference;
  const course = findCourse(year);
  const parts = expandParts(course, [names]);
  // This is also the test that the race detector reports nothing in correct code, and changes no run.
  const folder = classWith(write, { course: year, grade: { parts }, race: name === 'go' });
  const { report, earned } = await gradeIn(folder);
  const runs = runsOf(report);
  expect(runs.filter(({ status }) => status !== 'passed')).toEqual([]);
  expect(runs.length).toBe(parts.flatMap((part) => testsOf(course, part)).length);
  expect(earned).toBe(report.summary.points);
  // A run that only gets advice has the status `passed`, too.
  const findings = report.parts.flatMap(({ tests }) => tests.flatMap((run) => run.findings ?? []));
  if (name !== 'go') expect(findings.filter(({ reason }) => reason === 'advice')).toEqual([]);

  const digests = runs.map(({ id, digest }) => `${findTest(course, id).name} ${digest}\n`).join('');
  const path = digestsFileOf(reference);
  if (path === undefined || !existsSync(path) || readFileSync(path, 'utf8') !== digests)
    await expectSameRuns(folder, parts, report);
  if (path !== undefined) await expect(digests).toMatchFileSnapshot(path);
}

/** Runs with pauses earn no points, so they are replayed and not graded. */
async function expectStoredHolds(year: string, ids: readonly string[]): Promise<void> {
  const { write } = known(
    REFERENCES.find((each) => each.name === 'go' && each.year === year),
    `reference of ${year}`,
  );
  const cwd = folderWith({});
  write(cwd);
  let digests = '';
  for (const id of ids) {
    const args = ['replay', `${id}@2~holds.1`, '--course', year, '--no-race', '--reporter', 'json'];
    const { stdout, stderr } = await labs(args, { cwd });
    expect(stdout, stderr).not.toBe('');
    const runs = runsOf(JSON.parse(stdout));
    expect(runs).toMatchObject([{ id, status: 'passed' }]);
    digests += `${findTest(findCourse(year), id).name} ${runs[0].digest}\n`;
  }
  const path = digestsFileOf({ name: 'go', year, names: 'holds' });
  if (path !== undefined) await expect(digests).toMatchFileSnapshot(path);
}

async function expectSameFailure({ scenario, patches }: LabBug, year: string, reference: string): Promise<void> {
  const { id } = findTest(findCourse(year), scenario);
  const write: Write = (folder) => {
    copyOf(reference)(folder);
    writePatched(folder, patches);
  };
  const config = {
    course: year,
    parts: { [partOf(id)]: { points: 1, tests: { [id]: 1 } } },
    grade: { parts: [partOf(id)] },
  };
  const folder = classWith(write, config);
  const { report, earned } = await gradeIn(folder);
  await expectSameRuns(folder, [id], report);
  expect(earned).toBe(0);
}

export function defineTests(shard: Shard): void {
  testOnlyPorts();
  for (const reference of shard(REFERENCES)) {
    const { name, year, names } = reference;
    test.skipIf(name === 'go' && !hasGo())(`the reference ${name} has full marks in ${year}: ${names}`, () =>
      expectFullMarks(reference),
    );
  }

  test.each(
    shard([
      ['M02', '2020'],
      ['R21', '2022'],
      ['K01', '2022'],
      ['KA01', '2024'],
      ['P01', '2026'],
      ['L01', '2026'],
    ]),
  )('the bug %s fails in the same way in labs grade and labs test, in %s', (id, year) =>
    expectSameFailure(labBug(id), year, 'labs'),
  );

  test.skipIf(!hasGo()).each(shard(GO_BUGS.slice(0, 4)))('the bug $id in Go fails in the same way in both', (bug) =>
    expectSameFailure(bug, '2022', 'go'),
  );

  test.skipIf(!hasGo()).each(
    shard<[string, string[]]>([
      ['2022', ['2B/swarm', '3A/swarm', '3B/swarm', '4A/swarm', '4B/swarm']],
      ['2026', ['4A/swarm', '4B/swarm', '4C/swarm', '5C/swarm']],
    ]),
  )('the reference go passes its runs with pauses in %s, with the stored digests', expectStoredHolds);
}
