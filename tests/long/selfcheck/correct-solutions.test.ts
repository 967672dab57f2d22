import { expect, test } from 'vitest';
import { VARIANTS } from '../../../reference/variants/index.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { runPlan } from '../../../src/execution/run-plan.ts';
import { testsOf } from '../../../src/labs/courses/course.ts';
import { RAFT_ENTRY } from '../../../src/labs/raft/entry.ts';
import { findSubmission } from '../../../src/submission/find-submission.ts';
import type { LoadOptions } from '../../../src/submission/submission.ts';
import type { LabTest } from '../../../src/testkit/lab-test/lab-test.ts';
import { labs } from '../../cli/labs.ts';
import { sampled } from '../../gate.ts';
import { SELFCHECK_COURSES } from '../../selfcheck-courses.ts';
import { storedDigests } from '../../stored-digests.ts';

const config = { ...loadConfig(packagePath()), entries: {} };
const TESTS = [...SELFCHECK_COURSES.values()].flatMap(({ course, id }) => testsOf(course, id));

/** `grade-agrees.test.ts` makes the runs whose digests are stored, with the same seed. */
function withoutGraded(solution: string, tests: readonly LabTest[]): LabTest[] {
  const graded = storedDigests(solution);
  return tests.filter(({ name }) => !graded.has(name));
}

const onRaft = TESTS.filter(({ entry }) => entry === RAFT_ENTRY || entry.observesRaft);
const secondRaft = { substitutes: new Map([[RAFT_ENTRY, packagePath('reference', 'second-raft')]]) };

const SOLUTIONS: [id: string, tests: LabTest[], options: LoadOptions][] = [
  ['second-raft', withoutGraded('second-raft', onRaft), secondRaft],
  ...VARIANTS.map(({ id, lab, patches }) => [id, TESTS.filter(({ entry }) => entry.name === lab), { patches }]),
  ['labs', withoutGraded('labs', TESTS), {}],
];

const CHOSEN = sampled(SOLUTIONS, ([id]) => ['labs', 'pre-vote', 'no-ops', 'late-refusals'].includes(id));

// Each uses one core.
test.concurrent.each(CHOSEN)('the correct solution %s passes the tests of its labs', async (_, tests, options) => {
  const entries = [...new Set(tests.map(({ entry }) => entry))];
  const submission = await findSubmission(packagePath('reference', 'labs'), config).load(entries, options);
  const plannedRuns = tests.map((labTest) => ({ test: labTest, seed: 1 }));
  const { limits } = config;
  const results = await runPlan({ submission, plannedRuns, jobs: 1, bail: false, limits, consoleFd: undefined });
  expect(results).not.toEqual([]);
  const failed = results.filter(({ run }) => run.status !== 'passed');
  expect(failed.map(({ plannedRun, run }) => `${plannedRun.test.name}: ${run.failure?.message ?? run.status}`)).toEqual(
    [],
  );
});

test('labs selfcheck runs the reference, the second Raft and the variants of a part', async () => {
  const seeds = ['--seeds', '1', '--part-seeds', '0', '--reference-seeds', '1', '--jobs', '1'];
  const { exitCode, stdout, stderr } = await labs(['selfcheck', 'A01', '--course', '2026', ...seeds]);
  expect(exitCode, stdout + stderr).toBe(0);
  expect(stdout.match(/(?<=^reference )\S+(?=: [1-9]\d* runs, 0 failures)/gm)).toEqual([
    'labs',
    'second-raft',
    ...VARIANTS.filter(({ lab }) => lab === 'rsm').map(({ id }) => id),
  ]);
});
