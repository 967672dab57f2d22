import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { Person, people, peopleWith } from './people.ts';

export const tokenFromNothing: Question = {
  id: 'token-from-nothing',
  question: 'Q has no tokens, and sends one to Z. How many tokens does Q have then?',
  system: people,
  topology: threeRegions,
  async play(stage) {
    const [y, z, q] = [new Person(stage, 'Y'), new Person(stage, 'Z'), new Person(stage, 'Q')];
    const token = await y.deploys('Token', [1_000]);
    await q.calls(token, 'transfer', [await z.address(), 1], { gasLimit: 100_000 });
    const tokens = String(await q.reads(token, 'balanceOf', await q.address()));
    return tokens === '0' ? 'still none' : `a number with ${tokens.length} digits`;
  },
  answer: 'still none',
  ruleOff: {
    rule: 'a number that would be below zero aborts the transaction (Solidity since 0.8)',
    bug: 'The contract computes without that check, as all contracts did before.',
    playedOn: peopleWith({ instead: { Token: 'TokenUnchecked' } }),
  },
  anomaly: 'a number with 78 digits',
};
