import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { known } from '../../../src/base/assert.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import type { ReportDocument } from '../../../src/report/document.ts';
import { expandParts, findTest } from '../../../src/runner/config/names.ts';
import { folderWith, labs } from '../../cli/labs.ts';
import { gradesIn } from '../../hostile/thieves.ts';
import { digestsFileOf, type Reference, testsIn, type Write } from '../../references.ts';

export function runsOf({ parts }: ReportDocument) {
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

/** Grades a class of one student in the sandbox, with one seed and the default limits. */
export async function gradeStudent(write: Write, config: object) {
  const folder = folderWith({ 'grading.config.json': JSON.stringify({ version: 1, seeds: 1, ...config }) });
  write(join(folder, 'class', 'student'));
  const { report, earned } = known((await gradesIn(folder)).submissions[0], 'graded submission');
  return { folder, report, earned };
}

/** In Go, a data race fails a run. */
export function gradeReference({ name, year, names, write }: Reference) {
  const parts = expandParts(findCourse(year), [names]);
  return gradeStudent(write, { course: year, grade: { parts }, race: name === 'go' });
}

/** Tests the graded submission as its student does. */
export async function expectSameRuns(folder: string, names: readonly string[], graded: ReportDocument): Promise<void> {
  const options = ['--submission', join(folder, 'class', 'student'), '--jobs', '1', '--reporter', 'json'];
  const { stdout, stderr } = await labs(['test', ...names, ...options], { cwd: folder });
  expect(stdout, stderr).not.toBe('');
  expect(runsOf(graded)).toEqual(runsOf(JSON.parse(stdout)));
}

/** Expects full marks from `labs grade`, and the stored digests. If none are stored, `labs test` must give the same ones. */
export async function expectFullMarks(reference: Reference): Promise<void> {
  const { folder, report, earned } = await gradeReference(reference);
  const runs = runsOf(report);
  expect(runs.filter(({ status }) => status !== 'passed')).toEqual([]);
  expect(runs.length).toBe(testsIn(reference).length);
  expect(earned).toBe(report.summary.points);

  const path = digestsFileOf(reference);
  const parts = report.parts.map(({ id }) => id);
  if (path === undefined) return expectSameRuns(folder, parts, report);
  const course = findCourse(reference.year);
  const digests = runs.map(({ id, digest }) => `${findTest(course, id).name} ${digest}\n`).join('');
  expect(digests).toBe(readFileSync(path, 'utf8'));
}
