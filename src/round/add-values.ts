import { LabsError } from '../base/errors.ts';
import {
  boundsFor,
  courseRunOf,
  type Failed,
  isOfSpeed,
  mapFailures,
  replayOf,
} from '../failures/explain/record-for.ts';
import type { Replay } from '../failures/prints/replay.ts';
import type { Explainer } from '../failures/root-cause/explainer.ts';
import type { Cause } from '../report/causes.ts';
import { TestRunner } from '../runner/execution/test-runner.ts';
import type { FinishedRun } from '../runner/verdict/run-result.ts';
import { type Excerpt, hasRunLines } from '../testkit/lab-test/excerpt.ts';
import type { RunFailure } from '../testkit/lab-test/test-run.ts';
import { onError, resultOf } from './explain-results.ts';
import { LimitedExplainer } from './limited-explainer.ts';
import { loadProbed } from './load-code.ts';
import type { TestRound } from './test-round.ts';

const TOPIC = 'values';

/** Gives the excerpts of one cause the values of their operands. That takes another build, so only the first cause gets them. */
export async function addValues(round: TestRound, results: FinishedRun[], cause: Cause): Promise<FinishedRun[]> {
  const shown = resultOf(cause, results);
  const { failure: own, courseFailure, findings = [] } = shown?.run ?? {};
  const failure = [own, courseFailure, ...findings].find(
    (each) => each?.event === cause.failure.event && each.property === cause.failure.property,
  );
  // Slow code computes the right values, so they are not worth a build.
  if (!shown || !failure?.rootCause?.isExamined || isOfSpeed(failure)) return results;
  const { rootCause } = failure;
  if (!hasRunLines(rootCause.excerpts ?? [])) return results;
  const code = await round.builds.codeFor(shown.plannedRun);
  const [ofCourse] = failure === courseFailure ? courseRunOf(shown) : [];
  const subject = ofCourse?.recordedAs ?? { ...(ofCourse ?? shown), failure };
  const read = async (explainer: Explainer) => {
    const excerpts =
      explainer.kept.get<Excerpt[]>(subject, TOPIC) ?? (await excerptsWithValues(subject, explainer, round));
    if (excerpts !== undefined) explainer.kept.set(subject, TOPIC, excerpts);
    return excerpts;
  };
  const excerpts = code && (await round.withExplainer(code, read).catch(onError));
  if (excerpts === undefined) return results;
  const change = (each: RunFailure) => (each === failure ? { ...each, rootCause: { ...rootCause, excerpts } } : each);
  const run = { ...mapFailures(shown.run, change), ...(courseFailure && { courseFailure: change(courseFailure) }) };
  return results.map((result) => (result === shown ? { ...shown, run } : result));
}

async function excerptsWithValues(
  subject: Failed,
  explainer: Explainer,
  round: TestRound,
): Promise<Excerpt[] | undefined> {
  explainer.options.signal?.throwIfAborted();
  const { submission: code } = explainer.options;
  const play: Replay['play'] = async (probed, more) => {
    const { budget, builds, plan, tools } = round;
    const submission = await loadProbed(subject.plannedRun, probed, {
      code,
      options: { ...builds.options, ...(budget && { signal: budget.signal }) },
      workspace: plan.workspace,
      sandbox: tools.isolation?.sandbox,
    });
    const options = { ...explainer.options, submission, cache: undefined };
    const runner = budget?.runnerFor(options) ?? new TestRunner(options);
    const depth = subject.plannedRun.test.original ? 'steps' : 'log';
    return runner.run(replayOf(subject), depth, { ...boundsFor(subject), ...more }).finally(() => runner.close());
  };
  if (explainer instanceof LimitedExplainer) return explainer.excerptsWithValues(subject, play).catch(unlessUnbuilt);
  const examined = await explainer.examined(subject);
  const { excerptsWithValuesOf } = await import('../failures/prints/with-values.ts');
  return examined && excerptsWithValuesOf(subject.failure, examined, { submission: code, play });
}

/** Probes are chosen without types, so one may not compile. */
function unlessUnbuilt(error: unknown): undefined {
  if (!(error instanceof LabsError)) throw error;
}
