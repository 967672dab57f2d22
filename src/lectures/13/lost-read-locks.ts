import { spanner } from '../../compare/systems/spanner.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import type { Question } from '../question.ts';
import { leaderOf, nameParties } from './leader-of.ts';

export const lostReadLocks: Question = {
  id: 'lost-read-locks',
  question:
    'x is 0, and T1 has read it, to add 1. The leader with the read lock crashes, and T2 does x = x + 1 at the next leader. Now T1 wants to commit. How many commit, and what is x?',
  system: spanner,
  topology: threeRegions,
  async play(stage) {
    const [one, two] = [stage.clientAt('us-east'), stage.clientAt('us-west')];
    const [t1, t2] = [new ManualTransaction(stage, one), new ManualTransaction(stage, two)];
    nameParties(stage, { T1: one, T2: two });
    const increment = async (hand: ManualTransaction) =>
      hand.write('x', String(Number((await hand.read('x')) ?? 0) + 1));
    await increment(t1);
    stage.crash(await leaderOf(stage, 'x'));
    await increment(t2);
    const committed = [await t2.commit(), await t1.commit()].filter(Boolean).length;
    return `${committed} committed, x = ${(await stage.read(two, 'x')).x}`;
  },
  answer: '1 committed, x = 1',
  ruleOff: 'T07',
  anomaly: '2 committed, x = 1',
};
