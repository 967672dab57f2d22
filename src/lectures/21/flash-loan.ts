import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { Person, people, peopleWith } from './people.ts';

export const flashLoan: Question = {
  id: 'flash-loan',
  question:
    'Q’s contract takes a flash loan of 1000 wei, without any security, and does not pay it back. What has the lender lost?',
  system: people,
  topology: threeRegions,
  async play(stage) {
    const [y, q] = [new Person(stage, 'Y'), new Person(stage, 'Q')];
    const lender = await y.deploys('FlashLender', [], { value: 1_000 });
    const borrower = await q.deploys('Defaulter');
    await q.calls(lender, 'lend', [borrower.address]);
    return `the lender has lost ${1_000 - (await y.balance(lender.address))} wei`;
  },
  answer: 'the lender has lost 0 wei',
  ruleOff: {
    rule: 'a transaction that fails has never happened, so a loan that is not paid back within it was never given (lecture 21, flash loans)',
    bug: 'The lender does not check that the loan was repaid.',
    playedOn: peopleWith({ instead: { FlashLender: 'TrustingLender' } }),
  },
  anomaly: 'the lender has lost 1000 wei',
};
