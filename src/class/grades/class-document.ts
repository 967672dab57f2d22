import * as z from 'zod';
import type { TestReport } from '../../report/document.ts';
import { reportSchema } from '../../report/schema.ts';
import { ruleSchema } from '../../runner/config/schema.ts';
import { measureSchema } from '../../testkit/lab-test/measure.ts';

const text = z.string();
const number = z.number();
const count = z.int().min(0);

const testGrade = z.object({
  id: text,
  title: text,
  points: number,
  earned: number,
  passed: count.describe('Number of runs that passed.'),
  runs: count,
  status: z
    .enum(['passed', 'partly', 'failed', 'incomplete'])
    .describe('`incomplete`: a run is missing, or ended by a fault of the harness.'),
  isOptional: z.literal(true).exactOptional().describe('Present if its points come on top of those of its part.'),
  isStub: z.literal(true).exactOptional().describe('Present if it has failed for starter code.'),
  isWithheld: z
    .literal(true)
    .exactOptional()
    .describe('Present if the student’s page and feedback leave the test out.'),
  evidence: z.array(text).exactOptional().describe('What further seeds, our version and plain Go say about a failure.'),
});

const lateDecision = z.object({
  lateByMs: number.describe('Time after the student’s deadline; 0: on time.'),
  lateDaysUsed: number,
  lateDaysLeft: number.describe('Late days left of the student’s budget after this submission.'),
  factor: number.describe('Factor by which `earned` is multiplied.'),
  explanation: text.describe('The decision in words, for the student.'),
});

const adjustment = z.object({
  target: z
    .object({ id: text, earned: number, points: number })
    .exactOptional()
    .describe('The test, the part or `all` whose points the staff have set; absent for points added to the score.'),
  change: number.describe('The points that the student gains by it.'),
  asked: number.exactOptional().describe('The whole deduction, if the score could not fall so far.'),
  reason: text,
});

const outdatedAdjustment = z.object({
  target: z.object({ id: text, points: number }).exactOptional().describe('Absent for points added to the score.'),
  points: number.describe('As in the staff’s table.'),
  reason: text,
  isOfGroup: z.literal(true).exactOptional(),
});

const submission = z.object({
  id: text
    .min(1)
    .describe('As in the roster; the folder’s or the archive’s name without one; a pseudonym with `--anonymous`.'),
  student: z.record(text, text).describe('The roster’s other columns; with `--anonymous`, only an excuse.'),
  groupPseudonym: text.exactOptional().describe('Stands for the student’s group, with `--anonymous`.'),
  digest: text.describe('SHA-256 of the submission’s files; empty when nothing could be read.'),
  status: z
    .enum(['graded', 'incomplete', 'missing'])
    .describe(
      '`incomplete`: some run has no verdict or the submission needs review, so points are neither given nor taken until the staff has looked.',
    ),
  isAbsent: z
    .literal(true)
    .exactOptional()
    .describe(
      'Present if nothing was handed in, but an adjustment has given the student another status than `missing`.',
    ),
  isStray: z.literal(true).exactOptional().describe('Present for an upload that fits nobody in the roster.'),
  problem: text.nullable().describe('The reason, in words, for which the submission could not be read or built.'),
  question: text.exactOptional().describe('Something that the staff must review before there is a score.'),
  publicQuestion: text
    .exactOptional()
    .describe('If tests are withheld: the reason for a review that follows from the files and the other tests alone.'),
  gradedBy: z
    .array(text)
    .exactOptional()
    .describe('The versions of labs behind the verdicts, if they had different tests; absent: that of the run.'),
  goVersions: z.array(text).exactOptional().describe('The releases of Go behind the verdicts; absent for other code.'),
  leftOut: z.array(text).describe('Files that were submitted and are not graded, with the reasons.'),
  tests: z.array(testGrade),
  parts: z.array(z.object({ id: text, points: number, earned: number })),
  points: number,
  earned: number.describe('With the adjustments, and before lateness.'),
  adjustments: z.array(adjustment).exactOptional().describe('The staff’s decisions. `report` is without them.'),
  outdatedAdjustments: z
    .array(outdatedAdjustment)
    .exactOptional()
    .describe('The decisions that the staff must confirm or withdraw before there is a score.'),
  waived: z.array(text).exactOptional().describe('The ids of the rules that the staff have made warnings.'),
  editedTests: z
    .array(text)
    .exactOptional()
    .describe('The course’s test files that the student has edited. They were not used.'),
  untouched: text.exactOptional().describe('Says that the student has handed in starter code.'),
  late: lateDecision.nullable(),
  isMarkedLate: z.literal(true).exactOptional().describe('Present if only the platform says that the work is late.'),
  score: number.nullable().describe('The points for the gradebook; null: a blank, not a zero.'),
  bonus: number
    .exactOptional()
    .describe(
      'The part of `score` that comes from optional tests, or that the staff have added; absent without either.',
    ),
  measures: z
    .array(measureSchema.extend({ test: text }))
    .exactOptional()
    .describe('The means of the numbers that tests have reported, if they pass with every seed; absent without any.'),
  report: reportSchema.describe('Every run, as `labs test --reporter json` prints it, without real time.'),
});

const run = z.object({
  id: text.describe('Names the run; part of nothing that is computed.'),
  course: text,
  labsVersion: text,
  goVersions: z.array(text).exactOptional().describe('Those of all submissions.'),
  specDigest: text.describe(
    'SHA-256 of all that decides a grade besides the code: tests, seeds, points, rule, limits.',
  ),
  assignment: text.exactOptional().describe('Id of the assignment of a term; absent for a run that stands alone.'),
  passesSolution: z.literal(true).exactOptional().describe('Present if the staff’s solution has passed the tests.'),
  parts: z.array(text),
  seeds: z.array(number).describe('The seeds that students know.'),
  heldOutSeeds: count.describe('Number of held-out seeds of each test, derived from the course’s secret.'),
  rule: ruleSchema,
  host: z.enum(['process', 'process-per-node', 'vm']),
});

const copy = z.object({
  likeness: text.describe('The words of `reason` before the ids.'),
  others: z.array(z.object({ id: text, isEarlierUpload: z.literal(true).exactOptional() })),
  more: count.describe('Number of further submissions, which are not named.'),
});

const summary = z.object({
  submissions: count,
  graded: count,
  incomplete: count,
  missing: count,
  mean: number.nullable().describe('Mean of the scores, without those of excused students; null when there are none.'),
  median: number.nullable(),
  histogram: z
    .array(z.object({ from: number, to: number, count }))
    .describe('Ten buckets of equal width from 0 to `points`; the last includes the maximum.'),
  tests: z
    .array(z.object({ id: text, title: text, passRate: z.number().min(0).max(1), runs: count }))
    .describe('Hardest first, ties by id. `passRate` is the mean of the submissions’ shares of passed runs.'),
  suspects: z
    .array(z.object({ id: text, reason: text, copy: copy.exactOptional().describe('Present if it resembles others.') }))
    .describe('Submissions that a person should look at, and the reasons.'),
});

/** The schema of `grades.json`. */
export const classSchema = z.object({
  version: z.literal(1),
  tool: z.literal('labs'),
  run,
  submissions: z.array(submission).describe('In the order of their ids.'),
  summary,
});

/**
 * The result of grading a class: the contents of `grades.json`, from which every gradebook and page is made. The
 * document is a pure function of the run's journal and holds no real time. So an interrupted, sharded or queued run
 * gives the same bytes as any other.
 */
export type ClassDocument = z.infer<typeof classSchema>;

/** The identity of a class run. Two runs with the same identity and the same code give the same grades. */
export type RunIdentity = ClassDocument['run'];

export type SubmissionGrade = ClassDocument['submissions'][number];

/** The grade of one test over all its seeds. */
export type TestGrade = SubmissionGrade['tests'][number];

/** The decision of the course's late policy on a submission. */
export type LateDecision = NonNullable<SubmissionGrade['late']>;

export type AppliedAdjustment = z.infer<typeof adjustment>;

export type OutdatedAdjustment = z.infer<typeof outdatedAdjustment>;

export type ClassSummary = ClassDocument['summary'];

export type Suspect = ClassSummary['suspects'][number];

export type Copy = z.infer<typeof copy>;

/** The name of a student's group, or its pseudonym. */
export function groupOf(grade: Pick<SubmissionGrade, 'student' | 'groupPseudonym'>): string | undefined {
  return grade.student.group ?? grade.groupPseudonym;
}

/** True if the student has handed in nothing, even if the staff have given a score. */
export function isAbsent(grade: Pick<SubmissionGrade, 'status' | 'isAbsent'>): boolean {
  return grade.status === 'missing' || grade.isAbsent === true;
}

/** The runs of all tests of a submission. */
export function runsIn({ report }: Pick<SubmissionGrade, 'report'>): TestReport[] {
  return report.parts.flatMap(({ tests }) => tests);
}
