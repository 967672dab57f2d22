import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { known } from '../../base/assert.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';
import { leftOutNote } from '../../report/asides.ts';
import { nothingToShow } from '../../report/server/site.ts';
import { type Analyses, AnalysisProcess, LimitMet } from '../../round/analysis-process.ts';
import { requireIsolation } from '../../runner/execution/isolation.ts';
import { TestRunner } from '../../runner/execution/test-runner.ts';
import { tokenOf } from '../../runner/execution/token.ts';
import type { StackMap } from '../../runner/submission/stack-map.ts';
import { isHidden } from '../../testkit/lab-test/lab-test.ts';
import { shownFailure } from '../../testkit/lab-test/test-run.ts';
import { LabCode } from '../executors/lab-code.ts';
import { plannedRunOfSpec } from '../record/grade-spec.ts';
import type { Unit } from '../record/units.ts';
import { type GradedClass, runSoFar } from './graded-class.ts';

/** A run whose messages are larger together is not recorded. */
const BYTES_MAX = 100_000_000;

let recordsFolder: string | undefined;

export interface SandboxedRun {
  html: string;
  isAsGraded: boolean;
  note: string | undefined;
}

/**
 * Builds a student's code and repeats one unit, both in the sandbox, however the class was graded.
 *
 * @throws LabsError when the sandbox is incomplete and a weaker one is not allowed, or when the run leaves no record.
 */
export async function sandboxedRun(
  { folder, results, document }: GradedClass,
  unit: Unit,
  { allowWeaker, signal }: { allowWeaker: boolean; signal: AbortSignal },
): Promise<SandboxedRun> {
  const { spec } = folder;
  const { limits } = spec;
  const graded = runSoFar(results, unit.key);
  if ((graded?.bytes ?? 0) > BYTES_MAX) throw nothingToShow('the messages of this run are too large to draw');
  if (graded?.realClock !== undefined) throw nothingToShow('the real clock decided this run, so it cannot be repeated');
  const isolation = requireIsolation({ limits, isStrict: spec.host === 'process-per-node', allowWeaker });
  const plannedRun = plannedRunOfSpec(spec, unit);
  const { id, title, entry } = plannedRun.test;
  // A student may look at this screen in office hours.
  if (isHidden(plannedRun.test))
    throw nothingToShow('this test is hidden: `labs verify --student` prints its replay line');
  const submission = await new LabCode(join(folder.codeFolder, unit.submissionDigest), entry, {
    ...spec,
    staff: folder.handout,
  }).load(isolation.sandbox, true);
  signal.throwIfAborted();
  recordsFolder ??= temporaryFolder('labs-records-');
  const runner = new TestRunner({ submission, limits, consoleFd: undefined, isolation, recordsFolder });
  signal.addEventListener('abort', () => runner.close());
  const {
    run,
    observations: { record },
  } = await runner.judge(plannedRun, 'steps').finally(() => runner.close());
  if (record === undefined)
    throw nothingToShow('this run cannot be shown: the process that ran the submission ended before sending its trace');
  const token = unit.isHeldOut ? id : tokenOf(plannedRun);
  const sources = { folder: submission.folder, texts: submission.texts, showFrom: submission.showFrom };
  // The replay line of a held-out seed is empty.
  const replay = document.submissions
    .filter((each) => results.entries.some(({ id, digest }) => id === each.id && digest === unit.submissionDigest))
    .flatMap(({ report }) => report.parts.flatMap(({ tests }) => tests))
    .find((each) => !unit.isHeldOut && each.id === id && each.seed === unit.seed)?.failure?.replay;
  try {
    const request = { token, title, failure: shownFailure(run), record, sources };
    const page = await pageWithinLimits(request, { map: submission.sourceMap(entry.name), replay, signal });
    return { ...page, isAsGraded: run.digest === graded?.digest };
  } finally {
    if (record.restIn !== undefined) rmSync(record.restIn, { force: true });
  }
}

/** A run whose explanation meets a limit is drawn without it. @throws LabsError if that meets a limit, too. */
export async function pageWithinLimits(
  request: Analyses['page']['request'],
  { map, replay, signal, open = AnalysisProcess.borrow }: PageTools,
): Promise<Pick<SandboxedRun, 'html' | 'note'>> {
  const draw = async (isUnexplained: boolean): Promise<string | LimitMet> => {
    signal.throwIfAborted();
    const analysis = open();
    const close = (): void => analysis.close();
    signal.addEventListener('abort', close);
    try {
      return known(await analysis.analyse('page', { ...request, isUnexplained }, map), 'page of a run');
    } catch (error) {
      if (error instanceof LimitMet) return error;
      throw error;
    } finally {
      signal.removeEventListener('abort', close);
      analysis.giveBack();
    }
  };
  const explained = await draw(false);
  if (typeof explained === 'string') return { html: explained, note: undefined };
  const note = leftOutNote(explained.limit, replay);
  const html = await draw(true);
  if (typeof html !== 'string') throw nothingToShow(`this run is too large to draw: ${note}`);
  return { html, note };
}

interface PageTools {
  map: StackMap;
  replay: string | undefined;
  signal: AbortSignal;
  open?: () => AnalysisProcess;
}
