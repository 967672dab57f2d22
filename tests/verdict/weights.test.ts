import { expect, onTestFinished, test } from 'vitest';
import { LAB_BUGS } from '../../reference/planted-bugs/labs/index.ts';
import { known } from '../../src/base/assert.ts';
import type { Rule, Weights } from '../../src/base/contract.ts';
import { definedTest } from '../../src/labs/registry.ts';
import { judgeRun, type PlayRun } from '../../src/runner/verdict/run-rulings.ts';
import { exactlyOnce } from '../../src/testkit/contract/services.ts';
import { agreement, termMonotonic } from '../../src/testkit/raft/contract.ts';
import { byCoursePages } from '../by-course-pages.ts';
import { runReference } from '../scenario/services/run-scenario.ts';
import { outcomeOf } from './builders.ts';

/** The verdict on a planted bug in its directed test. The test holds TypeScript only to the year's pages, like Go. */
async function judgedIn(year: number, bugId: string) {
  const { scenario, patches } = known(
    LAB_BUGS.find(({ id }) => id === bugId),
    `planted bug ${bugId}`,
  );
  const play: PlayRun = async ({ test, variation }) => ({
    ...(await runReference(test, patches, variation)),
    durationMs: 0,
  });
  const plannedRun = {
    test: byCoursePages(definedTest(known(scenario, 'scenario')), year),
    seed: 1,
    variation: { year },
  };
  const run = await judgeRun(plannedRun, await play(plannedRun), play);
  const findings = run.findings?.map(({ reason, rule }) => ({ reason, rule }));
  return { outcome: outcomeOf(run), rule: run.failure?.rule, findings };
}

function setWeights(rule: Rule, weights: Weights): void {
  const before = rule.weights;
  rule.weights = weights;
  onTestFinished(() => {
    if (before === undefined) delete rule.weights;
    else rule.weights = before;
  });
}

test.for<[string, Rule, string]>([
  ['an observer', termMonotonic, 'R03'],
  ['the test itself', agreement, 'R08'],
  ['the judge of a history', exactlyOnce, 'K08'],
])('a rule that %s checks becomes a warning for one year through its weights alone', async ([, rule, bugId]) => {
  const failed = { outcome: 'failed', rule: rule.id };
  expect(await judgedIn(2022, bugId)).toEqual(failed);
  setWeights(rule, { 2022: 'warning' });
  expect(await judgedIn(2022, bugId)).toEqual({
    outcome: 'passed by rule-only-warns',
    findings: [{ reason: 'advice', rule: rule.id }],
  });
  expect(await judgedIn(2026, bugId)).toEqual(failed);
});
