import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { company, paidOf, people, peopleWith } from './people.ts';

export const tryCatch: Question = {
  id: 'try-catch',
  question:
    'One of three shareholders is a contract that divides by zero when it is paid. Can the others still get their dividends?',
  system: peopleWith({ instead: { Dividends: 'PatientDividends' } }),
  topology: threeRegions,
  async play(stage) {
    const { y, dividends, holders } = await company(stage, ['Shareholder', 'ShareholderThatDivides', 'Shareholder']);
    await y.calls(dividends, 'pay', [10], { gasLimit: 300_000 });
    const paid = await paidOf(y, holders);
    return paid === 2 ? 'yes: the other two are paid' : `no: ${paid} are paid`;
  },
  answer: 'yes: the other two are paid',
  ruleOff: {
    rule: 'with try/catch, only the changes of the failing contract are undone (lecture 21)',
    bug: 'The contract does not catch the error.',
    playedOn: people,
  },
  anomaly: 'no: 0 are paid',
};
