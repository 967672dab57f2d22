import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { noEffect } from '../../base/print-notes.ts';
import { withJudgedResults } from '../../class/grades/judged-results.ts';
import type { GradedClass } from '../../class/grades/mark-changes.ts';
import { isUnfinished } from '../../class/grades/open-reviews.ts';
import { type Adjustments, readAdjustments } from '../../class/people/adjustments.ts';
import { type Extensions, readExtensions } from '../../class/people/extensions.ts';
import { findStudent } from '../../class/people/find-student.ts';
import { requireOneAssignment } from '../../class/people/people-in-table.ts';
import { type Roster, readRoster } from '../../class/people/roster.ts';
import { findSecret } from '../../class/record/course-secret.ts';
import { courseOfSpec, type GradeSpec, type LatePolicy, testOfSpec } from '../../class/record/grade-spec.ts';
import type { ClassEntry } from '../../class/record/journal-record.ts';
import { classIn, resultsIn } from '../../class/run/graded-class.ts';
import { limitNotes } from '../../class/run/make-spec.ts';
import { RunFolder } from '../../class/run/run-folder.ts';
import { parseShard } from '../../class/run/shard.ts';
import { NO_TIMINGS, readTimings } from '../../class/run/timings.ts';
import { testsWithPoints } from '../../class/trials/solution-trial.ts';
import { assignmentsOf } from '../../config/assignments.ts';
import { describeLeftOut } from '../../config/handout/list-tests.ts';
import { COURSES, findCourse } from '../../labs/courses/registry.ts';
import { yearNotes } from '../../plan/note-year.ts';
import { checkMachine, keptMachine } from '../require-machine.ts';
import { findSolutions, type Solution } from './find-solutions.ts';
import type { Target } from './find-target.ts';
import type { GradeOptions } from './grade-options.ts';
import type { GradePlan, Submissions } from './grade-plan.ts';
import { continuedSpec, gradeSpecFor } from './grade-spec-for.ts';
import { rulesNotes } from './rules-notes.ts';
import { checkHandoutOptions } from './take-handout.ts';
import { isolationFor, planWorkers } from './workers.ts';

/** Turns the options, the config and the stored run into the plan of `labs grade`. It reads no submission. */
export function planGrade(paths: readonly string[], target: Target, options: GradeOptions): GradePlan {
  const { saved, assignment, config, term } = target;
  const sealed = saved?.isSealed ? saved : undefined;
  if (sealed === undefined) checkHandoutOptions(paths, options, config);
  if (sealed === undefined && saved !== undefined) keptMachine(saved.spec, options.machine);
  const secret = findSecret(options.secretFile);
  const settings = {
    options,
    secret,
    saved: saved?.spec,
    savedHandout: saved?.handout,
    assignment,
    submissions: paths,
  };
  // The students' handouts may still decide the course, but nothing that reading them needs depends on it.
  const spec = saved?.spec ?? gradeSpecFor([undefined, ...COURSES.map(({ id }) => id)], settings).spec;
  const { rosters, extensions, adjustments, notes: ofTables } = readTables(options, target, spec.latePolicy);
  const hasCode = paths.length > 0 || rosters.some(({ entries }) => entries.some(({ path }) => path));
  const stored = saved && existsSync(saved.journalPath) ? resultsIn(saved) : undefined;
  const before = saved && stored && classIn(saved, stored);
  const wasAnonymous = before?.entries.some(({ id }, place) => id !== before.document.submissions[place]?.id) ?? false;
  const isAnonymous = (sealed ? undefined : options.anonymous) ?? wasAnonymous;
  if (sealed !== undefined) {
    const isOpen = before?.document.submissions.some(isUnfinished) ?? false;
    checkSealed(sealed, { hasCode, wasAnonymous, isOpen }, options);
  }
  const shard = options.shard === undefined ? undefined : parseShard(options.shard, process.env);
  const { workers, notes: ofWorkers } = planWorkers(sealed ? { ...options, allowWeakerSandbox: true } : options);
  const { sandbox } = isolationFor(spec, workers);
  const warnings = hasCode && workers.redis === undefined ? checkMachine(spec) : [];
  // A start that only corrects the run needs no solution.
  const solutions = hasCode || options.solution !== undefined ? findSolutions(options.solution, config) : [];
  for (const { path } of solutions) checkHandoutOptions([path], options, config);
  const continued = saved && (sealed ? { spec, notes: [] } : continuedSpec(spec, settings, hasCode));
  // This refuses other settings, and another shard.
  if (continued !== undefined) RunFolder.prepare(target.path, continued.spec, { shard });
  const earlier = before ? withJudgedResults(before.entries, before.document) : [];
  const forgotten = studentsCalled(options.forget, earlier, before);

  const rulesFor: Submissions['rulesFor'] = (course) => {
    const today = continued ?? gradeSpecFor([course, undefined], settings);
    const ofRun = saved?.spec ?? today.spec;
    const rulesFile = today.spec === saved?.spec ? join(saved.path, 'run.json') : config.path;
    const parts = ofRun.parts.map(({ id }) => id);
    const needsSolution = saved === undefined && lacksSolution(ofRun, solutions);
    const notes = [
      ...(hasCode ? rulesNotes(ofRun, rulesFile) : []),
      ...(needsSolution ? ['--solution DIR would first check that your own solution passes these tests'] : []),
      ...(course === undefined ? yearNotes(parts, config) : courseNotes(course, ofRun, spec)),
      ...(saved ? [] : [...describeLeftOut(config.leftOut, ofRun.handout?.originals), ...limitNotes(config, ofRun)]),
      ...idleOptions(options, ofRun, { isNew: saved === undefined, hasCode, isAnonymous }),
    ];
    // The term repeats its own warnings about the config.
    return { spec: ofRun, notes: sealed ? sealedNotes(ofRun, options) : notes, warnings: term ? [] : today.notes };
  };
  const intake = {
    paths,
    rosters,
    extensions,
    sandbox,
    before: earlier.filter((entry) => !forgotten.includes(entry)),
    keepingTime: studentsCalled(options.keepTime, earlier, before),
  };
  return {
    spec,
    config,
    source: { kind: 'submissions', intake, adjustments, hasCode, stored, rulesFor },
    out: { path: target.path, isFresh: options.fresh, shard },
    term,
    before,
    sealed,
    workers,
    timings: options.timings === undefined ? NO_TIMINGS : readTimings(options.timings),
    // The trial may take a minute, and the error for a mistyped path should not wait for it.
    triesHandout: saved === undefined && paths.every(existsSync),
    trial: { solutions, passedDigest: stored?.solution?.digest },
    secret,
    isAnonymous,
    notes: [...ofTables, ...(sealed ? [] : ofWorkers)],
    notesWithoutGo: noEffect(options.race, '--race', 'without a submission in Go'),
    warnings,
    reporter: options.reporter,
  };
}

/** Tells whether the staff have written a graded test that no solution will try. */
function lacksSolution(spec: GradeSpec, solutions: readonly Solution[]): boolean {
  return testsWithPoints(spec).some(
    (id) =>
      ['original', 'declared'].includes(testOfSpec(spec, id).kind) &&
      !solutions.some(({ testIds }) => testIds?.includes(id) ?? true),
  );
}

/** Says if the students' handouts have changed the course that was assumed, or differ from the run's. */
function courseNotes(course: string, spec: GradeSpec, assumed: GradeSpec): string[] {
  const [ofCode, ofTests] = [findCourse(course).name, courseOfSpec(spec).name];
  if (ofCode !== ofTests) return [`the handouts are those of ${ofCode}; the tests are those of ${ofTests}`];
  return spec.courseId === assumed.courseId ? [] : [`the tests are those of ${ofTests}, like the handouts`];
}

function idleOptions(
  options: GradeOptions,
  { handout, heldOut }: GradeSpec,
  { isNew, hasCode, isAnonymous }: Record<'isNew' | 'hasCode' | 'isAnonymous', boolean>,
): string[] {
  const needsSecret = isAnonymous || heldOut.fingerprint !== null;
  return [
    noEffect(options.secretFile && !needsSecret, '--secret-file', 'without grade.heldOutSeeds or --anonymous'),
    noEffect(options.course && handout, '--course', 'with a handout, whose tests are graded'),
    noEffect(options.machine && !handout, '--machine', 'without a handout'),
    noEffect(options.realClock && !handout, '--real-clock', 'without a handout'),
    noEffect(options.timings && !options.shard, '--timings', 'without --shard'),
    noEffect(options.keepPolicy && isNew, '--keep-policy', 'on a new run'),
    noEffect(options.keepTime && !hasCode, '--keep-time', 'without new code'),
  ].flat();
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

/** Reads the tables that the options name. The notes say how they were understood. */
function readTables(
  options: GradeOptions,
  { assignment, config }: Target,
  policy: LatePolicy | null,
): { rosters: Roster[]; extensions: Extensions[]; adjustments: Adjustments[]; notes: string[] } {
  const rows = assignment === undefined ? undefined : { assignments: assignmentsOf(config), current: assignment };
  const rosters = (options.roster ?? []).map((file) => readRoster(file, policy, rows));
  const extensions = (options.extensions ?? []).map((file) => readExtensions(file, policy, rows));
  const adjustments = (options.adjustments ?? []).map((file) => readAdjustments(file, rows));
  if (rows === undefined) requireOneAssignment(...[...extensions, ...adjustments].map(({ table }) => table));
  const notes = [...rosters, ...extensions, ...adjustments].flatMap((table) => table.notes);
  return { rosters, extensions, adjustments, notes };
}

/** The students whom an option names, by a pseudonym or by any of their keys. */
function studentsCalled(
  names: string | undefined,
  entries: readonly ClassEntry[],
  graded: GradedClass | undefined,
): ClassEntry[] {
  const shownIds = graded?.document.submissions.map(({ id }) => id) ?? [];
  return (names?.split(',') ?? []).map((text) => entries[shownIds.indexOf(text)] ?? findStudent(entries, text));
}
