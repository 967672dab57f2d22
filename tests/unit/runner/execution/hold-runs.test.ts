import { expect, test } from 'vitest';
import { EDITION } from '../../../../src/base/edition.ts';
import { findCourse } from '../../../../src/labs/courses/registry.ts';
import { definedTests, PARTS, TESTS } from '../../../../src/labs/registry.ts';
import { withHoldRuns } from '../../../../src/runner/execution/holds/hold-runs.ts';
import { planRuns } from '../../../../src/runner/execution/plan.ts';
import { tokenOf } from '../../../../src/runner/execution/token.ts';
import { type LabTest, partOf } from '../../../../src/testkit/lab-test/lab-test.ts';

function tokensOf(seeds: number): string[] {
  const parts = ['4A/basic', '4A/leader-failure'];
  const plannedRuns = planRuns({ course: findCourse('2026'), parts, pattern: undefined, seed: 7, seeds });
  return withHoldRuns(plannedRuns, () => 2).map(tokenOf);
}

test('runs with holds follow the other runs of their test, with the next seeds', () => {
  expect(tokensOf(2)).toEqual([
    `4A/basic@7v${EDITION}`,
    `4A/basic@8v${EDITION}`,
    `4A/basic@9v${EDITION}~holds.1`,
    `4A/basic@10v${EDITION}~holds.1`,
    `4A/leader-failure@7v${EDITION}`,
    `4A/leader-failure@8v${EDITION}`,
  ]);
});

test('ten times the seeds give ten times the runs with holds', () => {
  expect(tokensOf(20).filter((token) => token.endsWith('~holds.1'))).toHaveLength(20);
});

test('every program that a part of a lab or a challenge tests has a run with holds in that part', () => {
  const programOf = ({ name, entry }: LabTest) => `${entry.name} in ${partOf(name)}`;
  const served = new Set(TESTS.filter(({ holdRuns }) => holdRuns > 0).map(programOf));
  const tested = PARTS.filter(({ name }) => name !== 'maelstrom').flatMap(({ name }) => definedTests(name));
  expect([...new Set(tested.map(programOf))].filter((program) => !served.has(program))).toEqual([]);
});
