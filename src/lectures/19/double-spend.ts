import { known } from '../../base/assert.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { blocks, nameParties, Person, people } from './people.ts';

export const doubleSpend: Question = {
  id: 'double-spend',
  question:
    'Y pays the same bitcoin to Z and to Q, and sends one payment to some peers and the other to the rest. Z and Q wait for six confirmations. Who accepts the payment?',
  system: people,
  topology: threeRegions,
  async play(stage) {
    nameParties(stage, { 'some peers': [0, 1], others: [2, 3, 4] });
    const [y, z, q] = [new Person(stage, 'Y'), new Person(stage, 'Z'), new Person(stage, 'Q')];
    const [toZ, toQ] = [await y.signs('Z'), await y.signs('Q')];
    await Promise.all([y.sends(toZ, 0), y.sends(toQ, 2)]);
    await blocks(stage, 15);
    const paid = [await z.isPaid(toZ), await q.isPaid(toQ)].filter(Boolean).length;
    return known(['nobody', 'only one of Z and Q', 'both, for one coin'][paid], `word for ${paid} of two people`);
  },
  answer: 'only one of Z and Q',
  ruleOff: 'B01',
  anomaly: 'both, for one coin',
};
