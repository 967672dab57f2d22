import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { LabsError, orError } from '../../base/errors.ts';
import { noEffect } from '../../base/print-notes.ts';
import { entriesOf } from '../../labs/courses/course.ts';
import { isTooOld } from '../../languages/go/release/versions.ts';
import type { Assignment } from '../../runner/config/assignments.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { expandParts } from '../../runner/config/names.ts';
import { isDecided, VERDICTS } from '../../runner/verdict/points.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { installedGo } from '../executors/go-release.ts';
import { runsIn, type SubmissionGrade } from '../grades/class-document.ts';
import { withJudgedResults } from '../grades/judged-results.ts';
import { selectGrades } from '../grades/select-grades.ts';
import { timeWarnings } from '../grades/time-warnings.ts';
import { ClassCode, languagesOf, withSlowness, withStubs } from '../intake/class-code.ts';
import { readHandout } from '../intake/staff-files.ts';
import { ClassResults } from '../record/class-results.ts';
import { findSecret } from '../record/course-secret.ts';
import { type GradeSpec, hasReferee, sha256, specDigest } from '../record/grade-spec.ts';
import type { ClassEntry, UnitRecord } from '../record/journal-record.ts';
import { openUnits } from '../record/needed-units.ts';
import { unitKey, unitsOf } from '../record/units.ts';
import { classIn, replacedClassIn } from '../run/graded-class.ts';
import { limitNotes, makeSpec } from '../run/make-spec.ts';
import { withNames } from '../run/private-names.ts';
import { RunFolder } from '../run/run-folder.ts';
import { NO_TIMINGS } from '../run/timings.ts';
import type { Term } from '../term/conclude-run.ts';
import { findSolutions, type Solution, solutionsOfLabs } from '../trials/find-solutions.ts';
import { testsWithPoints } from '../trials/solution-trial.ts';
import { hostOf } from './grade-options.ts';
import type { GradePlan } from './grade-plan.ts';
import { goOfRun } from './read-class.ts';
import { isWholeRegrade } from './regrade-config.ts';
import type { RegradeOptions } from './regrade-options.ts';
import { checkMarking, regradeSpec } from './regrade-spec.ts';
import { checkMachine } from './require-machine.ts';
import { rulesNotes } from './rules-notes.ts';
import { planWorkers } from './workers.ts';

interface Setting {
  config: LoadedConfig;
  /** Those that the choice of the config has caused. */
  warnings: string[];
  assignment: Assignment | undefined;
  term: Term | undefined;
}

/** Turns the options, the config and the old run into the plan of `labs regrade`. */
export function planRegrade(old: RunFolder, setting: Setting, options: RegradeOptions): GradePlan {
  const { config, assignment, term } = setting;
  const { results, head } = old.readJournal();
  const secret = findSecret(options.secretFile);
  const names = assignment?.parts ?? old.spec.parts.map(({ id }) => id);
  const today = makeSpec({ config, parts: names, assignment, host: hostOf(options), secret });
  const { spec, warnings: ofSpec } = regradeSpec({ old: old.spec, today, config }, options);
  const isWhole = isWholeRegrade(options);
  const sealed = old.isSealed && !isWhole ? old : undefined;
  const ofMarking = sealed ? checkMarking(old, today, options) : [];
  const { workers, notes: ofWorkers } = planWorkers(options);
  const before = sealed ? classIn(old, results) : replacedClassIn(old, results);
  const grades = before.document.submissions;
  const parts = spec.parts.map(({ id }) => id);
  const wantedParts = options.only === undefined ? parts : expandParts(config.course, [options.only]);
  const students = options.students?.split(',');
  const isOnlyRecount = options.recount && (options.only ?? students ?? options.where) === undefined;
  const selected = isOnlyRecount ? [] : selectGrades(grades, { students, where: options.where });
  const wantedCode = new Set(selected.map(({ digest }) => digest));
  const code = new ClassCode(old.codeFolder);
  const entries = withSlowness(withJudgedResults(results.entries, before.document), code).flatMap((entry) =>
    wantedCode.has(entry.digest)
      ? withStubs([entry], old.codeFolder, { spec, courseLabs: entriesOf(config.course) })
      : entry,
  );
  const keyInNewRun = carriedKeys(spec, entries, grades);
  const outdated = outdatedByWaivers(results.units, old.spec, spec);
  const carried = results.units.flatMap((record) => {
    const isWanted = wantedCode.has(record.submissionDigest) && wantedParts.includes(partOf(record.testId));
    const key = isWanted || outdated.has(record.key) ? undefined : keyInNewRun(record);
    return key === undefined ? [] : { ...record, key, carriedFrom: record.carriedFrom ?? old.id };
  });
  const open = sealed ? [] : openUnits(spec, unitsOf(spec, entries), new ClassResults(carried));
  const openCode = new Set(open.map(({ submissionDigest }) => submissionDigest));
  const runsTests = open.length > 0;
  const out = placeFor(old, setting, { out: options.out, origin: sealed ? undefined : originOf(head, spec, options) });
  const begun = out.isFresh || sealed ? undefined : RunFolder.find(out.path)?.readJournal().results;
  // The workers of a queue keep to the Go of the results that stay.
  const goVersion =
    (begun && goOfRun({ spec, out, workers }, begun, entries).goVersion) ??
    carried.find((record) => record.goVersion !== undefined && !isTooOld(record.goVersion))?.goVersion;
  const solutions =
    isWhole || options.solution !== undefined
      ? findSolutions(options.solution, config)
      : forNewTests(solutionsOfLabs(config), old.spec);
  const named = withNames(entries, old.path);
  const again = entries.filter(({ digest }) => openCode.has(digest)).length;
  const fate = term === undefined ? `${old.path} stays as it is` : `the new run will count as ${assignment?.id}`;
  const isForParts = wantedParts.some((part) => parts.includes(part));
  const hasNoPolicy = !old.spec.latePolicy && !today.latePolicy;
  const notes = [
    isWhole || (options.recount && !sealed) ? rulesNotes(spec, config.path) : [],
    runsTests ? limitNotes(config, spec) : [],
    noEffect(!isForParts, `--only ${options.only}`, `on a run of ${parts.join(', ')}`),
    noEffect(options.latePolicy && hasNoPolicy, '--late-policy', 'if neither the run nor the config has one'),
    `${again} of ${grades.length} submissions are graded again; ${fate}`,
    runsTests && !isWhole && outdated.size > 0
      ? 'the waivers have changed, so the runs that they can affect are repeated'
      : [],
    old.isSealed ? editionNotes(old.spec, { keepsMarks: !isWhole, isInTerm: term !== undefined }) : [],
    runsTests ? goNotes(before.document.run.goVersions ?? [], workers.redis && goVersion) : [],
    sealed ? [] : ofWorkers,
  ].flat();
  const lastWarnings = [
    // The term has its own warnings about the config.
    term === undefined ? [...config.warnings, ...ofSpec] : [],
    term === undefined && assignment !== undefined
      ? `the new run does not count in a term; \`labs regrade RUN --recount --assignment ${assignment.id} --out TERM\` puts it there`
      : [],
    timeWarnings(entries, spec.latePolicy),
  ].flat();
  return {
    spec,
    config,
    source: {
      kind: 'old run',
      folder: old,
      keepsResults: !isWhole || (begun?.units.length ?? 0) > 0,
      spec,
      entries: named ?? entries,
      languages: languagesOf(entries, code),
      handout: solutions.length === 0 ? undefined : config.handout && readHandout(config.handout),
      goVersion,
      carried,
      carriedSolution: !isWhole || specDigest(spec) === old.specDigest ? results.solution : undefined,
      lastWarnings,
    },
    out,
    term,
    before,
    sealed,
    workers,
    timings: NO_TIMINGS,
    triesHandout: isWhole && spec.handout !== undefined,
    trial: { solutions },
    secret,
    isAnonymous: named !== undefined,
    notes,
    notesWithoutGo: noEffect(options.race, '--race', 'without a submission in Go'),
    warnings: [...setting.warnings, ...ofMarking, ...(runsTests && !workers.redis ? checkMachine(spec) : [])],
    reporter: options.reporter,
  };
}

/** The keys of the units that other waivers can change: those that have failed, or have met a waived rule. */
function outdatedByWaivers(records: readonly UnitRecord[], old: GradeSpec, spec: GradeSpec): Set<string> {
  const mayChange = ({ run }: UnitRecord) =>
    run.status !== 'passed' || run.findings?.some(({ reason }) => reason === 'waived');
  return new Set(isDeepStrictEqual(spec.waive, old.waive) ? [] : records.filter(mayChange).map(({ key }) => key));
}

/** The folder of the new run, which is that of the same regrade if this has been interrupted. */
function placeFor(
  old: RunFolder,
  { term, assignment }: Setting,
  { out, origin }: Record<'out' | 'origin', string | undefined>,
): GradePlan['out'] {
  const id = assignment?.id ?? '';
  const stem = term === undefined ? old.path : join(term.folder.path, 'history', id);
  const interrupted = origin && (term !== undefined || !out) ? interruptedRegrade(stem, origin) : undefined;
  const path = interrupted ?? term?.folder.draftPath(id) ?? out;
  if (path === undefined) return { path: old.path, isFresh: true, origin };
  if (resolve(path) !== old.path) return { path, origin };
  throw new LabsError('not-empty', `--out ${path} would overwrite the results that are being regraded`, {
    hint: 'name a new folder with --out, or omit --out',
  });
}

function editionNotes(
  { labsVersion }: GradeSpec,
  { keepsMarks, isInTerm }: Record<'keepsMarks' | 'isInTerm', boolean>,
): string[] {
  const marks = keepsMarks ? 'their marks stand' : 'today’s may judge the same code differently';
  return [
    `labs ${labsVersion} graded the old run with other tests; ${marks}`,
    `labs ${labsVersion} cannot open the new run${isInTerm ? ', nor a term that has it' : ''}`,
  ];
}

/** @param ofQueue the release that the workers of a queue will use. */
function goNotes(earlier: readonly string[], ofQueue: string | undefined): string[] {
  const go = earlier.length === 0 ? undefined : ofQueue || installedGo();
  if (go === undefined || earlier.includes(go)) return [];
  return [`the run was graded with Go ${earlier.join(' and ')}; Go ${go} may judge the same code differently`];
}

/** Gives the key that a result has in the new run; undefined for one that has no place there. */
function carriedKeys(
  spec: GradeSpec,
  entries: readonly ClassEntry[],
  grades: readonly SubmissionGrade[],
): (record: UnitRecord) => string | undefined {
  const graded = new Set(unitsOf(spec, entries).map(({ key }) => key));
  const undecided = new Set(
    grades.flatMap((grade) =>
      runsIn(grade).flatMap(({ id, status }) => (isDecided(VERDICTS[status]) ? [] : `${grade.digest} ${id}`)),
    ),
  );
  return ({ submissionDigest, testId, seed, isPlain }) => {
    const key = unitKey(spec, submissionDigest, testId, seed, isPlain);
    const original = hasReferee(spec) ? spec.handout?.originals.find(({ id }) => id === testId) : undefined;
    // On the real clock there is no referee, so a copied failure that plain Go has not confirmed would count.
    if (original?.hasRealClock && undecided.has(`${submissionDigest} ${testId}`)) return undefined;
    const mayBeReferees = original !== undefined && entries.some(({ digest }) => digest === submissionDigest);
    return graded.has(key) || mayBeReferees ? key : undefined;
  };
}

/** A text that is the same for the same command on the same old run. @param head the hash of that run's journal. */
export function originOf(head: string, spec: GradeSpec, { only, students, where, recount }: RegradeOptions): string {
  return sha256(JSON.stringify([head, specDigest(spec), only, students, where, recount]));
}

/**
 * The folder in which the same regrade has been interrupted; undefined if there is none.
 *
 * @param stem the path of that folder without its number.
 */
function interruptedRegrade(stem: string, origin: string): string | undefined {
  const parent = dirname(stem);
  const names = existsSync(parent) ? readdirSync(parent).filter((name) => name.startsWith(`${basename(stem)}-`)) : [];
  return names.map((name) => join(parent, name)).find((path) => orError(() => isInterrupted(path, origin)) === true);
}

function isInterrupted(path: string, origin: string): boolean {
  const folder = RunFolder.find(path);
  if (folder?.origin !== origin || existsSync(join(path, 'timings.json'))) return false;
  // The staff may have corrected the new run since, and the old run's students must not replace that.
  return folder.readJournal().records.filter(({ type }) => type === 'class').length <= 1;
}

/** A regrade that keeps results also keeps the run's own copy of its tests, so only further tests need a trial. */
function forNewTests(solutions: readonly Solution[], old: GradeSpec): Solution[] {
  const tried = testsWithPoints(old);
  return solutions.map(({ path, testIds = [] }) => ({ path, testIds: testIds.filter((id) => !tried.includes(id)) }));
}
