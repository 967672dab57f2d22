import { expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { Explainer } from '../../../src/failures/root-cause/explainer.ts';
import { causesOf } from '../../../src/report/causes.ts';
import { makeDocument } from '../../../src/report/document.ts';
import { BriefExplanation, shortestOfFirstError } from '../../../src/round/brief-explanation.ts';
import { makePlan } from '../../../src/round/plan/make-plan.ts';
import { runContext, runsOf } from '../../../src/round/plan/plan.ts';
import { runPlan } from '../../../src/runner/execution/run-plan.ts';

const TESTS = ['raft/election/re-election', 'raft/election/many-elections'];
const { patches } = labBug('R05');

const plan = makePlan('test', ['2A'], { reporter: 'json', submission: packagePath('reference', 'labs') });
const context = runContext(plan);
const plannedRuns = runsOf(plan).filter(({ test }) => TESTS.includes(test.name));
const submission = await plan.workspace.submission.load([plannedRuns[0].test.entry], { patches });
const code = { submission, limits: plan.workspace.config.limits, consoleFd: undefined };
const results = await runPlan({ ...code, plannedRuns, jobs: 1, rules: {}, judges: true });

test.for([
  ['has its cause if it was explained ahead', true],
  ['has no cause otherwise', false],
])('when the time for explanations runs out, the first error %s', async ([, isAhead]) => {
  expect(results.filter(({ run }) => run.failure !== null).length).toBeGreaterThan(1);
  const time = new AbortController();
  const explainer = new Explainer({ ...code, signal: time.signal });
  const brief = new BriefExplanation(results, explainer, context);
  if (isAhead) await brief.explainAhead(shortestOfFirstError(results, context));
  time.abort();
  const explained = await brief.finish().finally(() => explainer.close());
  const [first] = causesOf(makeDocument(explained, context));
  expect(first.failure.rootCause?.isExamined === true).toBe(isAhead);
});
