import { listIds } from '../../../base/first-names.ts';
import { isInSuite, testsOf } from '../../../labs/courses/course.ts';
import type { ReportDocument } from '../../../report/document.ts';
import { verdictLines } from '../../../report/verdict-lines.ts';
import { type Plan, searchesWhileIdle } from '../../../round/plan/plan.ts';
import { lacksGradedSeeds } from '../../../round/plan/seeds.ts';
import type { LoadedConfig } from '../../../runner/config/load-config.ts';
import { loweredLimits } from '../../../runner/config/schema.ts';
import type { FinishedRun } from '../../../runner/verdict/run-result.ts';
import { isSearch } from '../../../testkit/lab-test/lab-test.ts';

/** The green screen suggests at least this many seeds. */
const MORE_SEEDS = 20;
const PARTS_MAX = 12;

/** Says that the parts of a report have passed, if all their tests have, and how to run more. */
export function passedNote({ parts }: ReportDocument, plan: Plan): string[] {
  const { course, suite } = plan.workspace.config;
  const isWhole = parts.every((part) =>
    testsOf(course, part.id).every((test) => !isInSuite(test, suite) || part.tests.some(({ id }) => id === test.id)),
  );
  if (!isWhole || parts.length === 0 || verdictLines(parts, []).some(({ state }) => state !== 'passed')) return [];
  const seedsIn = (id: string) => parts.find((part) => part.id === id)?.tests.map(({ seed }) => seed);
  const isSparse =
    plan.settings.seeds.areTyped &&
    course.parts.some((part) => {
      const ran = seedsIn(part.id);
      return ran !== undefined && lacksGradedSeeds(ran, part, plan.workspace.config);
    });
  const names = listIds(parts, PARTS_MAX);
  return [
    `${parts.length === 1 ? `Part ${names} has` : `Parts ${names} have`} passed${isSparse ? ', but grading may use more seeds' : ''}. ${howToGoOn(plan)}`,
  ];
}

function howToGoOn(plan: Plan): string {
  const { settings, workspace } = plan;
  const canSearch =
    !settings.searches && workspace.config.suite !== 'course' && workspace.config.course.fuzzTests.some(isSearch);
  if (canSearch && searchesWhileIdle(plan)) return 'labs now searches for rarer bugs, which costs no points.';
  const seeds = Math.max(MORE_SEEDS, 5 * (settings.seeds.count ?? 0));
  return `To look for rarer bugs, add ${canSearch ? '--search' : `--seeds ${seeds}`}.`;
}

/** Tells which runs are from the cache. */
export function cachedNote(results: readonly FinishedRun[]): string[] {
  const ran = results.filter(({ run }) => run.status !== 'skipped');
  const cached = ran.filter(({ isCached }) => isCached).length;
  const which = cached === ran.length ? 'this code has been tested before' : `${cached} of ${ran.length} runs`;
  return cached === 0 ? [] : [`(cached: ${which}; --no-cache runs it again)`];
}

/** A warning if `labs grade` may allow less CPU time or memory than this command has. */
export function lowerLimitsNote({ grade, limits, handout }: LoadedConfig): string[] {
  const lower = loweredLimits({ grade, limits });
  const keys = [
    ...lower.map((key) => `grade.limits.${key}`),
    ...(grade.partCpuS && !handout ? ['grade.partCpuS'] : []),
  ];
  return keys.length === 0
    ? []
    : [`The class is graded with other limits (${keys.join(' and ')} in the config), which may give other points.`];
}
