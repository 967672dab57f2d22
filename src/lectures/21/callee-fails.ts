import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { company, paidOf, people, peopleWith } from './people.ts';

export const calleeFails: Question = {
  id: 'callee-fails',
  question:
    'A contract pays dividends to three shareholders, without try/catch. The second one is a contract that divides by zero when it is paid. How many get their dividends?',
  system: people,
  topology: threeRegions,
  async play(stage) {
    const { y, dividends, holders } = await company(stage, ['Shareholder', 'ShareholderThatDivides', 'Shareholder']);
    const { error } = await y.calls(dividends, 'pay', [10], { gasLimit: 300_000 });
    return `${await paidOf(y, holders)} of three (${error ?? 'all went well'})`;
  },
  answer: '0 of three (division by zero)',
  ruleOff: {
    rule: 'an error in a called contract bubbles up, and the whole transaction is aborted (lecture 21)',
    bug: 'The contract makes a low-level call, and does not check whether it succeeded.',
    playedOn: peopleWith({ instead: { Dividends: 'BlindDividends' } }),
  },
  anomaly: '2 of three (all went well)',
};
