import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, type TestContext, test } from 'vitest';
import { GO_BUGS } from '../../../reference/planted-bugs/go/index.ts';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { known } from '../../../src/base/assert.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { expandParts, findTest } from '../../../src/config/names.ts';
import { testsOf } from '../../../src/labs/courses/course.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import type { ReportDocument } from '../../../src/report/document.ts';
import type { LabBug } from '../../../src/selfcheck/planted-bug.ts';
import { findToolchain } from '../../../src/submission/go/toolchain.ts';
import { writePatched } from '../../../src/submission/source-patch.ts';
import { partOf } from '../../../src/testkit/lab-test/lab-test.ts';
import { folderWith, labs } from '../../cli/labs.ts';
import { everyNth, IS_GATE, sampled } from '../../gate.ts';
import { hasGo } from '../../go/has-go.ts';
import { gradesIn } from '../../hostile/thieves.ts';
import { DIGESTS } from '../../stored-digests.ts';

type Write = (folder: string) => void;

/** The references whose digests are stored. Those of Go depend on its exact version. */
const STORED = ['labs', 'second-raft', 'go1.26.8'];

function copyOf(...references: string[]): Write {
  return (folder) => {
    for (const name of references) cpSync(packagePath('reference', name), folder, { recursive: true });
  };
}

const goSince2025: Write = (folder) =>
  execFileSync(process.execPath, [packagePath('scripts', 'go-since-2025.mjs'), folder]);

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
 *
 * @param code the beginning of the file's name.
 */
async function expectFullMarks(
  [year, names, write]: readonly [string, string, Write],
  code: string,
  { expect }: TestContext,
): Promise<void> {
  const course = findCourse(year);
  const parts = expandParts(course, [names]);
  // This is also the test that the race detector reports nothing in correct code, and changes no run.
  const folder = classWith(write, { course: year, grade: { parts }, race: code.startsWith('go') });
  // The sandbox takes half as much CPU time again, so the gate grades only the planted bugs in it.
  const { report, earned } = IS_GATE ? await testIn(folder, parts) : await gradeIn(folder);
  const runs = runsOf(report);
  expect(runs.filter(({ status }) => status !== 'passed')).toEqual([]);
  expect(runs.length).toBe(parts.flatMap((part) => testsOf(course, part)).length);
  expect(earned).toBe(report.summary.points);
  // A run that only gets advice has the status `passed`, too.
  const findings = report.parts.flatMap(({ tests }) => tests.flatMap((run) => run.findings ?? []));
  if (!code.startsWith('go')) expect(findings.filter(({ reason }) => reason === 'advice')).toEqual([]);

  const digests = runs.map(({ id, digest }) => `${findTest(course, id).name} ${digest}\n`).join('');
  const path = join(DIGESTS, `${code}-${year}-${names.replaceAll(', ', '-')}.txt`);
  if (!existsSync(path) || readFileSync(path, 'utf8') !== digests) await expectSameRuns(folder, parts, report);
  if (STORED.includes(code)) await expect(digests).toMatchFileSnapshot(path);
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

// Courses share most parts, so each part runs under the numbers of one of them.
describe('labs grade and labs test agree in TypeScript', () => {
  test.concurrent.for([
    ['2020', 'mapreduce, shardctrler'],
    ['2022', 'raft, kvraft'],
    ['2024', 'kvappend, shardkv'],
    ['2026', 'kvsrv, rsm, kvraft1, shardkv1'],
  ])('the reference has full marks in %s: %s', ([year, parts], context) =>
    expectFullMarks([year, parts, copyOf('labs')], 'labs', context),
  );

  test.concurrent('the second Raft has full marks', (context) =>
    expectFullMarks(['2026', 'raft', copyOf('second-raft')], 'second-raft', context));

  test.concurrent.each([
    ['M02', '2020'],
    ['R21', '2022'],
    ['K01', '2022'],
    ['KA01', '2024'],
    ['P01', '2026'],
    ['L01', '2026'],
  ])('the bug %s fails in the same way in %s', (id, year) => expectSameFailure(labBug(id), year, 'labs'));
});

describe.skipIf(!hasGo())('labs grade and labs test agree in Go (skipped without Go)', () => {
  test.concurrent.for([
    ['2022', '1, 2', copyOf('go')],
    ['2022', '3', copyOf('go')],
    ['2022', '4', copyOf('go')],
    ['2024', 'kvappend', copyOf('go', 'go-2024')],
    // MapReduce has not changed, and is in the older folder alone.
    ['2026', '2, 3', goSince2025],
    ['2026', '4', goSince2025],
    ['2026', '5', goSince2025],
  ])('the reference has full marks in %s: %s', (row, context) =>
    expectFullMarks(row, `go${findToolchain().version}`, context),
  );

  test.concurrent.each(sampled(GO_BUGS.slice(0, 4), everyNth(4)))('the bug $id fails in the same way', (bug) =>
    expectSameFailure(bug, '2022', 'go'),
  );
});
