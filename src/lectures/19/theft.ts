import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { nameParties, Person, people } from './people.ts';

export const theft: Question = {
  id: 'theft',
  question: 'Q knows Y’s public key, and signs a payment of Y’s coin to Q. Does Q get the coin?',
  system: people,
  topology: threeRegions,
  async play(stage) {
    nameParties(stage);
    const thief = new Person(stage, 'Q');
    const payment = await thief.signs('Q', 'Y');
    const refusal = await thief.sends(payment);
    if (refusal !== null) return `no: ${refusal}`;
    return (await thief.waitsFor(payment, 1)) ? 'yes: the coin is stolen' : 'nothing happens';
  },
  answer: 'no: the owner of a coin has not signed',
  ruleOff: {
    rule: 'a payment must be signed with the private key for the public key in the previous transaction (lecture 19, validation checks)',
    bug: 'Peers do not check who has signed.',
    patches: [
      {
        file: 'bitcoin/check-transaction.ts',
        find: "if (!isSignedBy(digest, signature, owner)) throw new Rejected('the owner of a coin has not signed');",
        replace: 'isSignedBy(digest, signature, owner);',
      },
    ],
  },
  anomaly: 'yes: the coin is stolen',
};
