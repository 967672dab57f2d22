import { expect, test } from 'vitest';
import { EarlyBuilds } from '../../../src/cli/run-tests/early-builds.ts';
import { planRuns } from '../../../src/execution/plan.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';

const ports = planRuns({ course: findCourse('2026'), parts: ['3A', '3B'], pattern: undefined, seed: 1, seeds: 2 });
const firstsOf = (part: string) => ports.filter(({ test, seed }) => seed === 1 && test.id.startsWith(part));
const entry = { name: 'raft1' };
const following = ['3A', '3B'].map((part) => ({ test: { id: `${part}/TestIt`, entry }, seed: 1 }));

function buildsAfter(ended, failing?) {
  let builds = 0;
  const early = new EarlyBuilds(ports, following, async () => builds++);
  for (const plannedRun of ended) early.note({ plannedRun, run: { failure: plannedRun === failing ? {} : null } });
  return builds;
}

test('the handout’s own tests are built once, when the first runs of a part have passed', () => {
  expect([firstsOf('3A').slice(1), firstsOf('3A'), ports].map((ended) => buildsAfter(ended))).toEqual([0, 1, 1]);
});

test('a part that has failed builds nothing', () => {
  expect(buildsAfter(firstsOf('3A'), firstsOf('3A').at(-1))).toBe(0);
});
