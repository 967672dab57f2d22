import { noteNoEffect, printNotes } from '../../base/print-notes.ts';
import { isUnfinished } from '../../class/grades/is-unfinished.ts';
import { withJudgedResults } from '../../class/grades/judged-results.ts';
import { collectClass } from '../../class/intake/collect-class.ts';
import { withAdjustments } from '../../class/people/adjustments.ts';
import { requireOneStoredAssignment } from '../../class/people/people-in-table.ts';
import { findSecret } from '../../class/record/course-secret.ts';
import { correctSealedRun } from '../../class/run/correct-sealed-run.ts';
import { classIn, gradedClass } from '../../class/run/graded-class.ts';
import { lockFolder } from '../../class/run/lock-folder.ts';
import { idsByPseudonym, makeAnonymous } from '../../class/run/private-names.ts';
import type { RunFolder } from '../../class/run/run-folder.ts';
import { concludeRun } from './conclude-run.ts';
import type { Target } from './find-target.ts';
import type { GradeOptions } from './grade-options.ts';
import { isolationFor, printEnd } from './grade-with-progress.ts';
import { readTables, studentsCalled } from './staff-tables.ts';

const TABLES_ALONE = 'Adjustments, extensions and a roster without paths still apply, if the command names no code';

/** `labs grade` for a run of another edition. It runs nothing, and applies the staff's tables to the stored marks. */
export async function gradeSealed(
  paths: readonly string[],
  target: Target & { saved: RunFolder },
  options: GradeOptions,
): Promise<number> {
  const { saved: folder, assignment, term } = target;
  const { spec } = folder;
  const { rosters, extensions, adjustments } = readTables(options, target, spec.latePolicy);
  if (paths.length > 0 || options.solution || rosters.some(({ entries }) => entries.some(({ path }) => path)))
    folder.requireOpen('it takes no more code', TABLES_ALONE);
  if (folder.shard ?? options.shard) folder.requireOpen('its shards cannot go on');
  const { parts, course, handout, suite, strict, race, machine, realClock } = options;
  noteNoEffect(
    [parts, course, handout, suite, strict, race, machine, realClock].some((given) => given !== undefined),
    'an option that chooses tests',
    'on a run of another edition',
  );
  const unlock = lockFolder(folder.path);
  try {
    const before = classIn(folder);
    const hasTables = [rosters, extensions, adjustments].flat().length > 0 || options.forget !== undefined;
    if (!hasTables && before.document.submissions.some(isUnfinished)) folder.requireOpen('it cannot be finished');
    const isAnonymous = before.entries.some(({ id }, place) => id !== before.document.submissions[place]?.id);
    if (options.anonymous && !isAnonymous) folder.requireOpen('the names cannot be removed from its results');
    const earlier = withJudgedResults(before.entries, before.document);
    const forgotten = studentsCalled(options.forget, earlier, before);
    const collected = await collectClass({
      paths,
      rosters,
      extensions,
      before: earlier.filter((entry) => !forgotten.includes(entry)),
      policy: spec.latePolicy,
      entries: spec.entries,
      codeFolder: folder.codeFolder,
      sandbox: isolationFor(spec, { ...options, allowWeakerJail: true }).sandbox,
    });
    const pseudonyms = idsByPseudonym(folder.path);
    const adjusted = withAdjustments(collected.entries, adjustments, { spec, pseudonyms });
    if (assignment === undefined) requireOneStoredAssignment(adjusted.entries);
    printNotes('note', [
      `labs ${spec.labsVersion} graded this run with other tests, and their marks stand`,
      'the run keeps its own settings; `labs regrade RUN --recount` applies the config’s late policy',
    ]);
    const { entries } = isAnonymous
      ? makeAnonymous(adjusted.entries, folder, findSecret(options.secretFile))
      : adjusted;
    const after = gradedClass(folder, entries, await correctSealedRun(folder, entries));
    const end = await concludeRun(folder, { before, after, term });
    return printEnd({ ...end, warnings: [...end.warnings, ...collected.warnings, ...adjusted.warnings] }, options);
  } finally {
    unlock();
  }
}
