import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { orError } from '../../base/errors.ts';
import { noEffect } from '../../base/print-notes.ts';
import { COURSE_IDS, COURSES, findCourse } from '../../labs/courses/registry.ts';
import { HANDOUTS } from '../../languages/list.ts';
import { yearNotes } from '../../round/plan/note-year.ts';
import { checkHandoutOptions } from '../intake/take-handout.ts';
import { findSecret } from '../record/course-secret.ts';
import { courseOfSpec, type GradeSpec, testOfSpec } from '../record/grade-spec.ts';
import { limitNotes } from '../run/make-spec.ts';
import { RunFolder } from '../run/run-folder.ts';
import { parseShard } from '../run/shard.ts';
import { NO_TIMINGS, readTimings } from '../run/timings.ts';
import { findSolutions, type Solution } from '../trials/find-solutions.ts';
import { testsWithPoints } from '../trials/solution-trial.ts';
import type { Target } from './find-target.ts';
import type { GradeOptions } from './grade-options.ts';
import type { GradePlan, Rules } from './grade-plan.ts';
import { continuedSpec, gradeSpecFor } from './grade-spec-for.ts';
import { keptStudents, readTables, storedClassIn } from './plan-intake.ts';
import { checkMachine, keptMachine } from './require-machine.ts';
import { rulesNotes } from './rules-notes.ts';
import { isolationFor, planWorkers } from './workers.ts';

/** Turns the options, the config and the stored run into the plan of `labs grade` for a new or open run. It reads no submission. */
export function planGrade(paths: readonly string[], target: Target, options: GradeOptions): GradePlan {
  const { saved, assignment, config, term } = target;
  checkHandoutOptions(paths, options, config);
  if (saved !== undefined) keptMachine(saved.spec, options.machine);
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
  const assumed = saved
    ? { spec: saved.spec, notes: [] }
    : gradeSpecFor([undefined, ...COURSES.map(({ id }) => id)], settings);
  const { spec } = assumed;
  const { rosters, extensions, adjustments, hasPaths, notes: ofTables } = readTables(options, target, spec.latePolicy);
  const hasCode = paths.length > 0 || hasPaths;
  const { stored, before, wasAnonymous } = storedClassIn(saved);
  const isAnonymous = options.anonymous ?? wasAnonymous;
  const shard = options.shard === undefined ? undefined : parseShard(options.shard, process.env);
  const { workers, notes: ofWorkers } = planWorkers(options);
  const { sandbox } = isolationFor(spec, workers);
  const warnings = hasCode && workers.redis === undefined ? checkMachine(spec) : [];
  // A start that only corrects the run needs no solution.
  const solutions = hasCode || options.solution !== undefined ? findSolutions(options.solution, config) : [];
  for (const { path } of solutions) checkHandoutOptions([path], options, config);
  const continued = saved && continuedSpec(spec, settings, hasCode);
  // This refuses other settings, and another shard.
  if (continued !== undefined) RunFolder.prepare(target.path, continued.spec, { shard });
  const intake = { paths, rosters, extensions, sandbox, ...keptStudents(saved, before, options) };

  const settled = continued ?? (config.isCourseAssumed ? undefined : assumed);
  const rulesFor = (course: string | undefined): Rules => {
    const today = settled ?? gradeSpecFor([course, undefined], settings);
    const ofRun = saved?.spec ?? today.spec;
    const rulesFile = today.spec === saved?.spec ? join(saved.path, 'run.json') : config.path;
    const parts = ofRun.parts.map(({ id }) => id);
    const needsSolution = saved === undefined && lacksSolution(ofRun, solutions);
    const notes = [
      ...(hasCode ? rulesNotes(ofRun, rulesFile) : []),
      ...(needsSolution ? ['--solution DIR would first check that your own solution passes these tests'] : []),
      ...(course === undefined ? yearNotes(parts, config) : courseNotes(course, ofRun, spec)),
      ...(saved
        ? []
        : [...HANDOUTS.describeLeftOut(config.leftOut, ofRun.handout?.originals), ...limitNotes(config, ofRun)]),
      ...idleOptions(options, ofRun, { isNew: saved === undefined, hasCode, isAnonymous }),
    ];
    // The term repeats its own warnings about the config.
    return { spec: ofRun, notes, warnings: term ? [] : today.notes };
  };
  const courses = spec.handout ? [undefined] : [undefined, ...COURSE_IDS];
  const rules = new Map(courses.map((course) => [course, orError(() => rulesFor(course))]));
  return {
    spec,
    config,
    source: { kind: 'submissions', intake, adjustments, hasCode, stored, rules },
    out: { path: target.path, isFresh: options.fresh, shard },
    term,
    before,
    workers,
    timings: options.timings === undefined ? NO_TIMINGS : readTimings(options.timings),
    // The trial may take a minute, and the error for a mistyped path should not wait for it.
    triesHandout: saved === undefined && paths.every(existsSync),
    trial: { solutions, passedDigest: stored?.solution?.digest },
    secret,
    isAnonymous,
    notes: [...ofTables, ...ofWorkers],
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
