import type { Named } from '../../testkit/lab-test/during-run.ts';
import { roundPoints } from './points.ts';

/** What is known about a submission when its tests have their points. */
export interface SubmissionFacts {
  /** The sum of these points, with the staff's adjustments. */
  earned: number;
  isAdjusted: boolean;
  /** True if the staff have set the points of all its tests. */
  isSetByStaff: boolean;
  isMissing: boolean;
  /** True if a test that matters has neither a verdict nor points from the staff. */
  hasOpenTests: boolean;
  /** The share of the points that the late policy leaves. */
  lateFactor: number;
  /** The reasons for a review, in words. */
  doubts: Record<'adjustment' | 'handIn' | 'time', string | undefined>;
}

type Decision =
  { is: 'review'; question: string } | { is: 'missing' | 'incomplete' } | { is: 'scored'; factor: number };

interface SubmissionRuling extends Named {
  decide(facts: SubmissionFacts): Decision | false | undefined;
}

/** An autograder has nobody to ask, so it takes the verdict from the tests instead. */
export const DOUBTFUL_HAND_IN: SubmissionRuling = {
  name: 'doubtful-hand-in',
  reason: 'The tests may not have run the code that the student meant, so the staff must review it.',
  decide: ({ doubts, isSetByStaff }) => !isSetByStaff && review(doubts.handIn),
};

/** The rulings on a submission. The first one that withholds the score is the last to apply. */
export const SUBMISSION_RULINGS: readonly SubmissionRuling[] = [
  {
    name: 'outdated-adjustment',
    reason: 'The code or its results have changed since the staff adjusted the points, so they must review it.',
    decide: ({ doubts }) => review(doubts.adjustment),
  },
  DOUBTFUL_HAND_IN,
  {
    name: 'doubtful-time',
    reason: 'The time of the submission is in doubt, so the staff must review it.',
    decide: ({ doubts }) => review(doubts.time),
  },
  {
    name: 'missing',
    reason: 'The student has handed in nothing.',
    decide: ({ isMissing, isSetByStaff }) => isMissing && !isSetByStaff && { is: 'missing' },
  },
  {
    name: 'open-tests',
    reason: 'Some tests have no verdict, so there is no score yet.',
    decide: ({ hasOpenTests }) => hasOpenTests && { is: 'incomplete' },
  },
  {
    name: 'adjusted',
    reason: 'The staff have changed the points.',
    decide: ({ isAdjusted }) => isAdjusted && { is: 'scored', factor: 1 },
  },
  {
    name: 'late',
    reason: 'The late policy reduces the score.',
    decide: ({ lateFactor }) => lateFactor !== 1 && { is: 'scored', factor: lateFactor },
  },
];

export interface SubmissionVerdict {
  status: 'graded' | 'incomplete' | 'missing';
  score: number | null;
  /** Present if the staff must review the submission. */
  question?: string;
  /** The names of the rulings that have applied. */
  rulings: string[];
}

export function judgeSubmission(facts: SubmissionFacts): SubmissionVerdict {
  const rulings: string[] = [];
  let score = facts.earned;
  for (const ruling of SUBMISSION_RULINGS) {
    const decision = ruling.decide(facts);
    if (!decision) continue;
    rulings.push(ruling.name);
    if (decision.is === 'review') return { status: 'incomplete', score: null, question: decision.question, rulings };
    if (decision.is !== 'scored') return { status: decision.is, score: null, rulings };
    score *= decision.factor;
  }
  return { status: 'graded', score: roundPoints(score), rulings };
}

function review(question: string | undefined): Decision | false {
  return question !== undefined && { is: 'review', question };
}
