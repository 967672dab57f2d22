import { noEffect } from '../../base/print-notes.ts';
import { isUnfinished } from '../grades/open-reviews.ts';
import { findSecret } from '../record/course-secret.ts';
import type { GradeSpec } from '../record/grade-spec.ts';
import type { RunFolder } from '../run/run-folder.ts';
import { NO_TIMINGS } from '../run/timings.ts';
import type { Target } from './find-target.ts';
import type { GradeOptions } from './grade-options.ts';
import type { GradePlan } from './grade-plan.ts';
import { keptStudents, readTables, storedClassIn } from './plan-intake.ts';
import { isolationFor, planWorkers } from './workers.ts';

/**
 * The plan of `labs grade` for a run of another edition. It applies the staff's tables to the stored marks, and runs no test.
 *
 * @throws LabsError if the command asks for more.
 */
export function planSealed(
  sealed: RunFolder,
  paths: readonly string[],
  target: Target,
  options: GradeOptions,
): GradePlan {
  const { spec } = sealed;
  const secret = findSecret(options.secretFile);
  const { rosters, extensions, adjustments, hasPaths, notes } = readTables(options, target, spec.latePolicy);
  const { before, wasAnonymous } = storedClassIn(sealed);
  const isOpen = before?.document.submissions.some(isUnfinished) ?? false;
  checkSealed(sealed, { hasCode: paths.length > 0 || hasPaths, wasAnonymous, isOpen }, options);
  const { workers } = planWorkers({ ...options, allowWeakerSandbox: true });
  const { sandbox } = isolationFor(spec, workers);
  const intake = { paths, rosters, extensions, sandbox, ...keptStudents(sealed, before, options) };
  return {
    spec,
    config: target.config,
    source: { kind: 'corrections', intake, adjustments, notes: sealedNotes(spec, options) },
    out: { path: target.path },
    term: target.term,
    before,
    sealed,
    workers,
    timings: NO_TIMINGS,
    triesHandout: false,
    trial: { solutions: [] },
    secret,
    isAnonymous: wasAnonymous,
    notes,
    notesWithoutGo: [],
    warnings: [],
    reporter: options.reporter,
  };
}

/** @throws LabsError unless the command only applies the staff's tables to the stored marks. */
function checkSealed(
  run: RunFolder,
  { hasCode, wasAnonymous, isOpen }: Record<'hasCode' | 'wasAnonymous' | 'isOpen', boolean>,
  { solution, shard, anonymous, roster, extensions, adjustments, forget }: GradeOptions,
): void {
  const tablesAlone = 'Adjustments, extensions and a roster without paths still apply, if the command names no code';
  if (hasCode || solution) run.requireOpen('it takes no more code', tablesAlone);
  if (run.shard ?? shard) run.requireOpen('its shards cannot go on');
  if (isOpen && (roster ?? extensions ?? adjustments ?? forget) === undefined) run.requireOpen('it cannot be finished');
  if (anonymous && !wasAnonymous) run.requireOpen('the names cannot be removed from its results');
}

function sealedNotes({ labsVersion }: GradeSpec, options: GradeOptions): string[] {
  const { parts, course, handout, suite, strict, race, machine, realClock } = options;
  const choosesTests = (parts ?? course ?? handout ?? suite ?? strict ?? race ?? machine ?? realClock) !== undefined;
  return [
    ...noEffect(choosesTests, 'an option that chooses tests', 'on a run of another edition'),
    `labs ${labsVersion} graded this run with other tests, and their marks stand`,
    'the run keeps its own settings; `labs regrade RUN --recount` applies the config’s late policy',
  ];
}
