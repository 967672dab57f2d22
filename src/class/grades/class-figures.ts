import { known } from '../../base/assert.ts';
import type { ScoreNote } from '../../report/pages/shown-student.ts';
import { roundPoints } from '../../runner/verdict/points.ts';
import { isExcused } from '../people/keys.ts';
import { isSetByStaff } from './adjusted-points.ts';
import { bonusOf } from './bonus.ts';
import { type ClassDocument, type ClassSummary, isAbsent, type SubmissionGrade } from './class-document.ts';
import { scoreNotes } from './shown-student.ts';

const HISTOGRAM_BUCKETS = 10;

export type ScoreFigures = Pick<ClassSummary, 'mean' | 'median' | 'histogram'>;

/** What people are told about a class's scores. Each student is in one of the four counts. */
export interface ClassFigures extends ScoreFigures, Record<SubmissionGrade['status'] | 'excused', number> {
  /** What the mean and the median include and leave out: `after lateness, without 1 excused student`. May be empty. */
  basis: string;
  /** False if there are fewer scores than bars. These are easier to read as a list. */
  hasHistogram: boolean;
}

/** The stored summary is not used, because that of an earlier release includes the excused students. */
export function classFigures({ submissions }: Pick<ClassDocument, 'submissions'>): ClassFigures {
  const counted = submissions.filter((grade) => !isExcused(grade));
  const count = (status: SubmissionGrade['status']) => counted.filter((each) => each.status === status).length;
  const excused = submissions.length - counted.length;
  const scored = counted.filter(({ score }) => score !== null);
  const kinds = new Set(scored.flatMap(scoreNotes).map(({ kind }) => kind));
  const causes: Record<Exclude<ScoreNote['kind'], 'excused'>, string | false> = {
    waiver: kinds.has('waiver') && 'waivers',
    adjusted: kinds.has('adjusted') && 'adjustments',
    late: scored.some(({ late }) => late !== null && late.factor !== 1) && 'late penalties',
  };
  const after = Object.values(causes).filter((cause) => cause !== false);
  const basis = [
    scored.some((grade) => bonusOf(grade) > 0) && 'bonus included',
    after.length > 0 && `after ${new Intl.ListFormat('en-GB').format(after)}`,
    excused > 0 && `without ${excused} excused ${excused === 1 ? 'student' : 'students'}`,
  ];
  return {
    graded: count('graded'),
    incomplete: count('incomplete'),
    missing: count('missing'),
    excused,
    ...scoreFigures(submissions),
    basis: basis.filter(Boolean).join(', '),
    hasHistogram: scored.length >= HISTOGRAM_BUCKETS,
  };
}

/** The figures of the scores that count. Those of excused students do not. */
export function scoreFigures(submissions: readonly SubmissionGrade[]): ScoreFigures {
  const scores = submissions.flatMap((grade) => (isExcused(grade) ? [] : (grade.score ?? []))).sort((a, b) => a - b);
  return {
    mean: scores.length === 0 ? null : roundPoints(scores.reduce((sum, score) => sum + score, 0) / scores.length),
    median: medianOf(scores),
    histogram: histogramOf(scores, submissions[0]?.points ?? 0),
  };
}

/** @param scores ascending. */
function medianOf(scores: readonly number[]): number | null {
  if (scores.length === 0) return null;
  const middle = scores.length / 2;
  const [low, high] = [scores[Math.ceil(middle) - 1], scores[Math.floor(middle)]];
  return roundPoints((known(low, 'score') + known(high, 'score')) / 2);
}

/** The scores in ten buckets. Points of optional tests may exceed the maximum; such scores count in the last bucket. */
function histogramOf(scores: readonly number[], points: number): ClassSummary['histogram'] {
  const width = points / HISTOGRAM_BUCKETS;
  const counts = new Array<number>(HISTOGRAM_BUCKETS).fill(0);
  for (const score of scores) {
    const bucket = width === 0 ? HISTOGRAM_BUCKETS - 1 : Math.min(HISTOGRAM_BUCKETS - 1, Math.floor(score / width));
    counts[bucket] = (counts[bucket] ?? 0) + 1;
  }
  return counts.map((count, i) => ({ from: roundPoints(i * width), to: roundPoints((i + 1) * width), count }));
}

/** The word for what `summary.submissions` counts. That includes the students who have handed in nothing. */
export function countedNoun({ submissions }: ClassDocument): string {
  return `${submissions.some(isAbsent) ? 'student' : 'submission'}${submissions.length === 1 ? '' : 's'}`;
}

/** A test with the number of submissions that have a verdict (`of`), and the number that pass it. */
type CountedTest = ClassSummary['tests'][number] & { passed: number; of: number };

/** The tests of the summary, with their numbers of submissions. The one that the smallest share passes comes first. */
export function countedTests({ submissions, summary }: ClassDocument): CountedTest[] {
  const counted = new Map(summary.tests.map((test) => [test.id, { ...test, passed: 0, of: 0 }]));
  for (const grade of submissions) {
    for (const { id, status, passed, runs } of grade.tests) {
      const test = counted.get(id);
      if (test === undefined || status === 'incomplete') continue;
      test.of++;
      if (isSetByStaff(grade, id) ? passed === runs : status === 'passed') test.passed++;
    }
  }
  const shareOf = ({ passed, of }: CountedTest) => (of === 0 ? 1 : passed / of);
  return [...counted.values()].sort((a, b) => shareOf(a) - shareOf(b));
}
