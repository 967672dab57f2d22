import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import { noteNoEffect, printNotes } from '../../base/print-notes.ts';
import { shownPath } from '../../base/shown-path.ts';
import { installedGo } from '../../class/executors/go-release.ts';
import type { SubmissionGrade } from '../../class/grades/class-document.ts';
import { withJudgedResults } from '../../class/grades/judged-results.ts';
import type { GradedClass } from '../../class/grades/mark-changes.ts';
import { selectGrades } from '../../class/grades/select-grades.ts';
import { timeWarnings } from '../../class/grades/time-warnings.ts';
import { withSlowness, withStubs } from '../../class/intake/class-code.ts';
import { readHandout } from '../../class/intake/staff-files.ts';
import { takePackages } from '../../class/intake/take-packages.ts';
import { findStudent } from '../../class/people/find-student.ts';
import { findSecret } from '../../class/record/course-secret.ts';
import { type GradeSpec, hasReferee, specDigest } from '../../class/record/grade-spec.ts';
import type { ClassEntry, UnitRecord } from '../../class/record/journal-record.ts';
import { UnitKeys, unitsOf } from '../../class/record/units.ts';
import { correctSealedRun } from '../../class/run/correct-sealed-run.ts';
import { classIn, gradedClass, replacedClassIn } from '../../class/run/graded-class.ts';
import { limitNotes, makeSpec } from '../../class/run/make-spec.ts';
import { makeAnonymous, withNames } from '../../class/run/private-names.ts';
import { RunFolder } from '../../class/run/run-folder.ts';
import { TermFolder } from '../../class/term/term-folder.ts';
import { type Assignment, findAssignment } from '../../config/assignments.ts';
import type { LoadedConfig } from '../../config/load-config.ts';
import { expandParts } from '../../config/names.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { isDecided, VERDICTS } from '../../verdict/points.ts';
import { type Conclusion, concludeRun, inTerm, type Term } from '../grade/conclude-run.ts';
import { executorFor, gradeWithProgress, hostOf, isolationFor, printEnd } from '../grade/grade-with-progress.ts';
import { rulesNotes } from '../grade/rules-notes.ts';
import { takeHandout } from '../grade/take-handout.ts';
import { tryBeforeClass } from '../grade/try-before-class.ts';
import { solutionPath, trySolution } from '../grade/try-solution.ts';
import { requireMachine } from '../require-machine.ts';
import { interruptedRegrade, originOf } from './interrupted-regrade.ts';
import { isWholeRegrade, regradeConfig } from './regrade-config.ts';
import type { RegradeOptions } from './regrade-options.ts';
import { regradeSpec, requireSameMarking } from './regrade-spec.ts';

/**
 * `labs regrade` runs the selected submissions again. All others keep their results, and the old run is unchanged. In a
 * term, the new run takes the old one's place once it is complete. Returns the exit code.
 */
export async function runRegrade(path: string, options: RegradeOptions): Promise<number> {
  const old = RunFolder.open(path);
  const id = options.assignment ?? old.spec.assignment;
  const config = regradeConfig(old, options);
  const assignment = id === undefined ? undefined : findAssignment(config, id);
  let folder = options.out === undefined ? TermFolder.of(old) : undefined;
  if (options.assignment !== undefined) folder ??= TermFolder.prepare(options.out ?? 'labs-grades');
  const term = folder && { folder, config };
  return inTerm(term, () => regrade(old, { config, assignment, term }, options));
}

async function regrade(
  old: RunFolder,
  { config, assignment, term }: { config: LoadedConfig; assignment: Assignment | undefined; term: Term | undefined },
  options: RegradeOptions,
): Promise<number> {
  const { results, head } = old.readJournal();
  const secret = findSecret(options.secretFile);
  const names = assignment?.parts ?? old.spec.parts.map(({ id }) => id);
  const today = makeSpec({ config, parts: names, assignment, host: hostOf(options), secret });
  const { spec, warnings } = regradeSpec({ old: old.spec, today, config }, options);
  const keepsMarks = old.isSealed && !isWholeRegrade(options);
  if (keepsMarks) requireSameMarking(old, today, options);
  const parts = spec.parts.map(({ id }) => id);
  const graded = keepsMarks ? classIn(old, results) : replacedClassIn(old, results);
  const grades = graded.document.submissions;
  const students = options.students?.split(',').map((text) => findStudent(grades, text).id);
  const isRecount = options.recount && (options.only ?? options.students ?? options.where) === undefined;
  const selected = isRecount ? [] : selectGrades(grades, { students, where: options.where });
  if (selected.length > 0 && options.redis === undefined) requireMachine(spec);
  if (spec.handout !== undefined && isWholeRegrade(options))
    await tryBeforeClass(spec, config, isolationFor(spec, options).sandbox);
  if (isWholeRegrade(options) || (options.recount && !keepsMarks)) printNotes('note', rulesNotes(spec, config.path));
  if (selected.length > 0) printNotes('note', limitNotes(config, spec));
  const solutionAt =
    isWholeRegrade(options) || options.solution !== undefined ? solutionPath(options.solution, config) : undefined;
  const trial =
    solutionAt === undefined
      ? undefined
      : await trySolution(solutionAt, {
          spec,
          config,
          handout: config.handout && readHandout(config.handout),
          sandbox: isolationFor(spec, options).sandbox,
          executorIn: (codeFolder) =>
            executorFor({ spec, codeFolder, path: old.path, isTrial: true }, options, undefined),
        });
  const holdsStill = !isWholeRegrade(options) || specDigest(spec) === old.specDigest;
  const solution = trial?.record ?? (holdsStill ? results.solution : undefined);
  const wantedParts = options.only === undefined ? parts : expandParts(config.course, [options.only]);
  noteNoEffect(
    !wantedParts.some((part) => parts.includes(part)),
    `--only ${options.only}`,
    `on a run of ${parts.join(', ')}`,
  );
  noteNoEffect(
    options.latePolicy && !old.spec.latePolicy && !today.latePolicy,
    '--late-policy',
    'if neither the run nor the config has one',
  );
  const wantedCode = new Set(selected.map(({ digest }) => digest));
  const isWanted = (record: Pick<UnitRecord, 'submissionDigest' | 'testId'>) =>
    wantedCode.has(record.submissionDigest) && wantedParts.includes(partOf(record.testId));

  const id = assignment?.id ?? '';
  const origin = keepsMarks ? undefined : originOf(head, spec, options);
  const stem = term === undefined ? old.path : join(term.folder.path, 'history', id);
  const interrupted = origin && (term !== undefined || !options.out) ? interruptedRegrade(stem, origin) : undefined;
  const out = interrupted ?? term?.folder.draftPath(id) ?? options.out;
  const folder = RunFolder.prepare(out ?? old.path, spec, { isFresh: out === undefined, origin });
  if (folder.path === old.path) {
    throw new LabsError('not-empty', `--out ${out} would overwrite the results that are being regraded`, {
      hint: 'name a new folder with --out, or omit --out',
    });
  }
  cpSync(old.codeFolder, folder.codeFolder, { recursive: true });
  if (!keepsMarks) takeHandout(spec, config, folder.codeFolder);
  printNotes('warning', takePackages(config, folder.codeFolder, { keepsResults: !isWholeRegrade(options) }));
  const judged = withJudgedResults(results.entries, graded.document);
  const entries = withSlowness(judged, folder.codeFolder).flatMap((entry) =>
    wantedCode.has(entry.digest) ? withStubs([entry], folder.codeFolder, { spec }) : entry,
  );
  const keyInNewRun = carriedKeys(spec, entries, grades);
  // A waiver can change only the runs that have failed, or have met a waived rule.
  const mayChange = ({ run }: UnitRecord) =>
    run.status !== 'passed' || run.findings?.some(({ reason }) => reason === 'waived');
  const outdated = new Set(
    isDeepStrictEqual(spec.waive, old.spec.waive) ? [] : results.units.filter(mayChange).map(({ key }) => key),
  );
  const carried = results.units.flatMap((record) => {
    const key = isWanted(record) || outdated.has(record.key) ? undefined : keyInNewRun(record);
    return key === undefined ? [] : { ...record, key, carriedFrom: record.carriedFrom ?? old.id };
  });
  const fate = term === undefined ? `${old.path} stays as it is` : `the new run will count as ${id}`;
  console.error(`${selected.length} of ${grades.length} submissions are graded again; ${fate}`);
  if (term === undefined && assignment !== undefined)
    warnings.push(
      `the new run does not count in a term; \`labs regrade RUN --recount --assignment ${id} --out TERM\` puts it there`,
    );
  if (old.isSealed) {
    const { labsVersion } = old.spec;
    const marks = keepsMarks ? 'their marks stand' : 'today’s may judge the same code differently';
    printNotes('note', [
      `labs ${labsVersion} graded the old run with other tests; ${marks}`,
      `labs ${labsVersion} cannot open the new run${term === undefined ? '' : ', nor a term that has it'}`,
    ]);
  }
  // The workers of a queue keep to the Go of the results that stay.
  const goVersion = carried.find((record) => record.goVersion !== undefined)?.goVersion;
  const { goVersions = [] } = graded.document.run;
  const go = goVersions.length === 0 ? undefined : (options.redis && goVersion) || installedGo();
  if (go !== undefined && !goVersions.includes(go) && selected.length > 0) {
    printNotes('note', [
      `the run was graded with Go ${goVersions.join(' and ')}; Go ${go} may judge the same code differently`,
    ]);
  }
  const named = withNames(entries, old.path);
  const run = named === undefined ? { entries } : makeAnonymous(named, folder, secret);
  const conclude = async (after: GradedClass, isComplete: boolean) => {
    const end =
      term === undefined
        ? await concludeRun(folder, { before: isComplete ? graded : undefined, after, term })
        : await replaceInTerm(folder, { term, after, isComplete, graded });
    // The term has its own warnings about the config.
    const told = [
      ...(term === undefined ? [...config.warnings, ...warnings] : []),
      ...timeWarnings(run.entries, spec.latePolicy),
    ];
    return end && { ...end, warnings: [...end.warnings, ...told] };
  };
  if (keepsMarks) {
    const end = await conclude(
      gradedClass(folder, run.entries, await correctSealedRun(folder, run.entries, old)),
      true,
    );
    return printEnd(known(end, 'end of a complete run'), options);
  }
  return gradeWithProgress({ ...run, folder, carried, options, conclude, goVersion, solution });
}

/** Puts a complete run in the place of its assignment's. Any other stays a draft. */
async function replaceInTerm(
  draft: RunFolder,
  { term, graded, after, isComplete }: { term: Term; graded: GradedClass; after: GradedClass; isComplete: boolean },
): Promise<Conclusion | undefined> {
  if (!isComplete) {
    console.error('interrupted: no grade has changed, and the same command resumes the regrade');
    return undefined;
  }
  const { run, keptAt } = term.folder.replace(draft.spec.assignment ?? '', draft);
  if (keptAt !== undefined) console.error(`the old run is now in ${shownPath(keptAt)}`);
  const replaced = keptAt === undefined ? undefined : RunFolder.find(keptAt);
  return concludeRun(run, { before: replaced === undefined ? graded : replacedClassIn(replaced), after, term });
}

/** Gives the key that a result has in the new run; undefined for one that has no place there. */
function carriedKeys(
  spec: GradeSpec,
  entries: readonly ClassEntry[],
  grades: readonly SubmissionGrade[],
): (record: UnitRecord) => string | undefined {
  const keys = new UnitKeys(spec);
  const graded = new Set(unitsOf(spec, entries).map(({ key }) => key));
  const undecided = new Set(
    grades.flatMap(({ digest, report }) =>
      report.parts.flatMap(({ tests }) =>
        tests.flatMap(({ id, status }) => (isDecided(VERDICTS[status]) ? [] : `${digest} ${id}`)),
      ),
    ),
  );
  return ({ submissionDigest, testId, seed, isPlain }) => {
    const key = keys.keyOf(submissionDigest, testId, seed, isPlain);
    const original = hasReferee(spec) ? spec.handout?.originals.find(({ id }) => id === testId) : undefined;
    // On the real clock there is no referee, so a copied failure that plain Go has not confirmed would count.
    if (original?.hasRealClock && undecided.has(`${submissionDigest} ${testId}`)) return undefined;
    const mayBeReferees = original !== undefined && entries.some(({ digest }) => digest === submissionDigest);
    return graded.has(key) || mayBeReferees ? key : undefined;
  };
}
