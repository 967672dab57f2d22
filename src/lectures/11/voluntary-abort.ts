import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import type { Question } from '../question.ts';
import { openAccounts } from './cast.ts';

export const voluntaryAbort: Question = {
  id: 'voluntary-abort',
  question:
    'x is 10. T1 has added 1 to x, and then finds that the account to take it from does not exist. It aborts. What is x?',
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { one, two } = await openAccounts(stage);
    const t1 = new ManualTransaction(stage, one);
    await t1.write('x', '11');
    if ((await t1.read('no such account')) === null) await t1.abort();
    return `x = ${(await stage.read(two, 'x')).x}`;
  },
  answer: 'x = 10',
  ruleOff: 'TP03',
  anomaly: 'x = 11',
};
