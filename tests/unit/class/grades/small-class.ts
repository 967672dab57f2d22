import { packagePath } from '../../../../src/base/package-path.ts';
import type { ClassDocument, SubmissionGrade } from '../../../../src/class/grades/class-document.ts';
import { makeClassDocument } from '../../../../src/class/grades/make-class-document.ts';
import { ClassResults } from '../../../../src/class/record/class-results.ts';
import { CourseSecret } from '../../../../src/class/record/course-secret.ts';
import type { GradeSpec } from '../../../../src/class/record/grade-spec.ts';
import type { ClassEntry, UnitRecord, UnitRun } from '../../../../src/class/record/journal-record.ts';
import { type Unit, unitsOf } from '../../../../src/class/record/units.ts';
import { makeSpec } from '../../../../src/class/run/make-spec.ts';
import { loadConfig } from '../../../../src/runner/config/load-config.ts';
import { EMPTY_RUN } from '../../../../src/runner/verdict/run-result.ts';

const config = loadConfig(packagePath(), { course: '2022' });

/** Two tests of 2 points and 1 point, each with the seeds 1 and 2 and a held-out one. */
export const SPEC: GradeSpec = {
  ...makeSpec({
    config: { ...config, grade: { ...config.grade, seeds: [1, 2], heldOutSeeds: 1 } },
    parts: ['2A'],
    host: 'process',
    secret: new CourseSecret('a secret of the staff'),
  }),
  parts: [
    {
      id: '2A',
      title: 'Raft: leader election',
      points: 3,
      tests: [
        { id: '2A/initial-election', title: 'initial election', points: 2, isOptional: false },
        { id: '2A/re-election', title: 'election after network failure', points: 1, isOptional: false },
      ],
    },
  ],
};

const { durationMs, ...NO_RUN } = EMPTY_RUN;

export function run(status: UnitRun['status'], digest = 'd', message = 'two leaders'): UnitRun {
  const failure = {
    kind: 'safety',
    rule: 'raft.election-safety',
    property: 'p',
    statement: 's',
    expected: 'e',
    actual: 'a',
    hint: 'h',
  } as const;
  const place = { atMs: 1, event: 1, stack: '', evidence: [] };
  return { ...NO_RUN, status, digest, failure: status === 'passed' ? null : { ...failure, ...place, message } };
}

export function recordOf(unit: Unit, run: UnitRun): UnitRecord {
  return { type: 'unit', ...unit, run, durationMs };
}

/** A student of the class, and how their code fares; absent for somebody who has handed in nothing. */
export interface Student extends Partial<ClassEntry> {
  id: string;
  /** The status of a unit's runs; undefined: the unit has not run. */
  fate?: (unit: Unit) => UnitRun['status'] | undefined;
  /** The verdict of the course's checks on each run, if it differs. */
  courseStatus?: UnitRun['status'];
  /** The digest of a unit's runs; absent: one that no other student has. */
  runsAs?: (unit: Unit) => string;
  runFacts?: Partial<UnitRun>;
  /** The facts that only the first run of a unit has. */
  firstFacts?: (unit: Unit) => Partial<UnitRun>;
}

/** The document of a class, made from a journal in which every failure has happened twice. */
export function classOf(students: readonly Student[], spec = SPEC): ClassDocument {
  const entries = students.map(({ fate, courseStatus: _, runsAs: __, runFacts: ___, firstFacts: ____, ...facts }) => ({
    student: {},
    digest: fate === undefined ? '' : `code of ${facts.id}`,
    problem: fate === undefined ? 'nothing was submitted' : null,
    isMissing: fate === undefined,
    isListed: false,
    leftOut: [],
    submittedAtMs: null,
    extension: null,
    ...facts,
  }));
  const records = students.flatMap(({ id, fate, courseStatus, runsAs, runFacts, firstFacts }) =>
    unitsOf(spec, fate === undefined ? [] : [{ digest: `code of ${id}` }]).flatMap((unit) => {
      const status = fate?.(unit);
      if (status === undefined) return [];
      const result = {
        ...run(status, runsAs?.(unit) ?? `run of ${id}`),
        ...runFacts,
        ...(courseStatus && { courseStatus }),
      };
      const first = recordOf(unit, { ...result, ...firstFacts?.(unit) });
      return status === 'passed' ? [first] : [first, recordOf(unit, result)];
    }),
  );
  return makeClassDocument(spec, new ClassResults([{ type: 'class', entries }, ...records]));
}

export function gradeOf(student: Omit<Student, 'id'>, spec = SPEC): SubmissionGrade {
  const [grade] = classOf([{ id: 'ann', ...student }], spec).submissions;
  return grade as SubmissionGrade;
}
