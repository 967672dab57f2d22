import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import type { Question } from '../question.ts';
import { openAccounts, SETTLED_MS } from './cast.ts';

export const deadlock: Question = {
  id: 'deadlock',
  question: 'T1 has used x and wants y. T2 has used y and wants x. How does it end?',
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { one, two } = await openAccounts(stage);
    const [t1, t2] = [new ManualTransaction(stage, one), new ManualTransaction(stage, two)];
    await Promise.all([t1.read('x'), t2.read('y')]);
    const gets = Promise.all([t1.read('y'), t2.read('x')]);
    const values = await Promise.race([gets, stage.sleep(SETTLED_MS)]);
    if (!values) return 'both wait forever';
    const committed = [await t1.commit(), await t2.commit()].filter(Boolean).length;
    return `${committed} commits, and ${2 - committed} is aborted`;
  },
  answer: '1 commits, and 1 is aborted',
  ruleOff: {
    rule: 'the system must detect a deadlock, and abort a transaction (lecture 11)',
    bug: 'There is no deadlock detection.',
    patches: [
      { file: 'two-phase-commit/deadlock.ts', find: 'return cycle.sort().at(-1);', replace: 'return undefined;' },
    ],
  },
  anomaly: 'both wait forever',
};
