import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { labBug } from '../../../../reference/planted-bugs/labs/index.ts';
import { testsOf } from '../../../../src/labs/courses/course.ts';
import { findCourse } from '../../../../src/labs/courses/registry.ts';
import { expandParts, findTest } from '../../../../src/runner/config/names.ts';
import { writePatched } from '../../../../src/runner/submission/source-patch.ts';
import { folderWith, labs, reportedRuns } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';
import { copyOf, digestsFileOf, REFERENCES } from '../../../references.ts';

async function runsWith(jobs, ids, cwd) {
  const args = ['test', ...ids, '--seeds', '1', '--jobs', String(jobs), '--no-cached-results', '--reporter', 'json'];
  return reportedRuns(await labs(args, { cwd, env: { LABS_NO_ORIGINALS: '1' } }));
}

/** The series are the same in both languages, so one reference in Go is enough. */
const SHARED = [
  ...REFERENCES.filter(({ name }) => name === 'labs'),
  ...(hasGo() ? REFERENCES.filter(({ name }) => name === 'go').slice(0, 1) : []),
];

// The stored digests are those of grading, in which one worker plays each test.
test.each(SHARED)('shares give the stored digests of the reference $name in $year: $names', async (reference) => {
  const course = findCourse(reference.year);
  const tests = expandParts(course, [reference.names]).flatMap((part) => testsOf(course, part));
  const ids = tests.flatMap(({ id, shortRuns }) => (shortRuns ? id : []));
  const cwd = folderWith({ 'grading.config.json': JSON.stringify({ version: 1, course: reference.year }) });
  reference.write(cwd);
  const runs = await runsWith(2, ids, cwd);
  expect(runs.map(({ id, status }) => [id, status])).toEqual(ids.map((id) => [id, 'passed']));
  const path = digestsFileOf(reference);
  if (path === undefined) return;
  const stored = readFileSync(path, 'utf8').split('\n');
  const lines = runs.map(({ id, digest }) => `${findTest(course, id).name} ${digest}`);
  expect(lines.filter((line) => !stored.includes(line))).toEqual([]);
});

test('a failure in a short run is the same with one, two and eight jobs', async () => {
  const { scenario, patches } = labBug('K38');
  const cwd = folderWith({ 'grading.config.json': JSON.stringify({ version: 1, course: '2022' }) });
  copyOf('labs')(cwd);
  writePatched(cwd, patches);
  const reports = [];
  for (const jobs of [1, 2, 8]) {
    const runs = await runsWith(jobs, [scenario], cwd);
    reports.push(runs.map(({ durationMs: _, ...run }) => run));
  }
  expect(reports[0]).toMatchObject([{ earned: 0, failure: { shortRun: expect.any(String) } }]);
  expect(reports).toEqual(Array(3).fill(reports[0]));
});
