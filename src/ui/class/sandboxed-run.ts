import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { LabsError } from '../../base/errors.ts';
import { LabCode } from '../../class/executors/lab-code.ts';
import { plannedRunOfSpec } from '../../class/record/grade-spec.ts';
import type { Unit } from '../../class/record/units.ts';
import { requireIsolation } from '../../execution/isolation.ts';
import { TestRunner } from '../../execution/test-runner.ts';
import { tokenOf } from '../../execution/token.ts';
import { renderRunPage } from '../../pages/render-run-page.ts';
import { isHidden } from '../../testkit/lab-test/lab-test.ts';
import { shownFailure } from '../../testkit/lab-test/test-run.ts';
import type { GradedClass } from './graded-class.ts';

/** Limits for a run that was made to be too large, or slow to read. */
const BYTES_MAX = 100_000_000;
const RENDERING_MS_MAX = 30_000;
/** A search that is given up leaves time to render the page without its findings. */
const SEARCH_MS_MAX = RENDERING_MS_MAX / 3;

export interface SandboxedRun {
  html: string;
  isAsGraded: boolean;
}

/**
 * Builds a student's code and repeats one unit, both in the sandbox, however the class was graded.
 *
 * @throws LabsError when the sandbox is incomplete and a weaker one is not allowed, or when the run leaves no record.
 */
export async function sandboxedRun(
  { folder, results }: GradedClass,
  unit: Unit,
  { allowWeaker, signal }: { allowWeaker: boolean; signal: AbortSignal },
): Promise<SandboxedRun> {
  const { spec } = folder;
  const { limits } = spec;
  const graded = results.verdictOf(unit.key);
  if ((graded?.bytes ?? 0) > BYTES_MAX)
    throw new LabsError('nothing-to-show', 'the messages of this run are too large to draw');
  if (graded?.realClock !== undefined)
    throw new LabsError('nothing-to-show', 'the real clock decided this run, so it cannot be repeated');
  const isolation = requireIsolation({ limits, isStrict: spec.host === 'process-per-node', allowWeaker });
  const plannedRun = plannedRunOfSpec(spec, unit);
  const { id, title, entry } = plannedRun.test;
  // A student may look at this screen in office hours.
  if (isHidden(plannedRun.test))
    throw new LabsError('nothing-to-show', 'this test is hidden: `labs verify --student` prints its replay line');
  const submission = await new LabCode(join(folder.codeFolder, unit.submissionDigest), entry, {
    ...spec,
    staff: folder.handout,
  }).load(isolation.sandbox, true);
  signal.throwIfAborted();
  const runner = new TestRunner({ submission, limits, consoleFd: undefined, isolation });
  signal.addEventListener('abort', () => runner.close());
  const {
    run,
    observations: { record },
  } = await runner.judge(plannedRun, 'steps').finally(() => runner.close());
  if (record === undefined)
    throw new LabsError(
      'nothing-to-show',
      'this run cannot be shown: the process that ran the submission ended before sending its trace',
    );
  const token = unit.isHeldOut ? id : tokenOf(plannedRun);
  const render = () =>
    renderRunPage({
      token,
      title,
      failure: shownFailure(run),
      record,
      submission,
      map: submission.sourceMap(entry.name),
      searchMsMax: SEARCH_MS_MAX,
    });
  return {
    html: runInNewContext('render()', { render }, { timeout: RENDERING_MS_MAX }),
    isAsGraded: run.digest === graded?.digest,
  };
}
