import { expect, test } from 'vitest';
import {
  judgeSubmission,
  SUBMISSION_RULINGS,
  type SubmissionFacts,
} from '../../src/runner/verdict/submission-rulings.ts';
import { withoutRow } from './builders.ts';

const USUAL: SubmissionFacts = {
  earned: 10,
  isAdjusted: false,
  isSetByStaff: false,
  isMissing: false,
  hasOpenTests: false,
  lateFactor: 1,
  doubts: { adjustment: undefined, handIn: undefined, time: undefined },
};

const SET_BY_STAFF = { isAdjusted: true, isSetByStaff: true };
const doubting = (doubts: Partial<SubmissionFacts['doubts']>) => ({ doubts: { ...USUAL.doubts, ...doubts } });

type Score = number | 'incomplete' | 'missing';

const SUBMISSIONS: [title: string, Score, rulings: string[], Partial<SubmissionFacts>, question?: string][] = [
  ['nothing unusual', 10, [], {}],
  ['a late hand-in', 3.33, ['late'], { lateFactor: 1 / 3 }],
  ['an adjustment and a late hand-in', 5, ['adjusted', 'late'], { isAdjusted: true, lateFactor: 0.5 }],
  ['open tests and a late hand-in', 'incomplete', ['open-tests'], { hasOpenTests: true, lateFactor: 0.5 }],
  ['no code', 'missing', ['missing'], { isMissing: true, hasOpenTests: true }],
  ['no code, but points from the staff', 10, ['adjusted'], { isMissing: true, ...SET_BY_STAFF }],
  ['a doubtful hand-in', 'incomplete', ['doubtful-hand-in'], doubting({ handIn: 'which?', time: 'when?' }), 'which?'],
  [
    'a doubtful hand-in, but points from the staff',
    10,
    ['adjusted'],
    { ...doubting({ handIn: 'which?' }), ...SET_BY_STAFF },
  ],
  ['a doubtful time', 'incomplete', ['doubtful-time'], { ...doubting({ time: 'when?' }), ...SET_BY_STAFF }, 'when?'],
  [
    'an outdated adjustment',
    'incomplete',
    ['outdated-adjustment'],
    doubting({ adjustment: 'still?', handIn: 'which?' }),
    'still?',
  ],
];

test.for(SUBMISSIONS)('10 points with %s count as %s', ([, score, rulings, facts, question]) => {
  const verdict = typeof score === 'number' ? { status: 'graded', score } : { status: score, score: null };
  expect(judgeSubmission({ ...USUAL, ...facts })).toEqual({ ...verdict, rulings, question });
});

test('every ruling on a submission has a row', () => {
  const named = SUBMISSIONS.flatMap(([, , rulings]) => rulings);
  expect(withoutRow(SUBMISSION_RULINGS, named)).toEqual([]);
});
