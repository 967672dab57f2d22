import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import type { Question } from '../question.ts';
import { openAccounts } from './cast.ts';

export const crashBetweenAccesses: Question = {
  id: 'crash-between-accesses',
  question:
    'y is 10 at server B, and T1 has read it. B restarts, and T2 puts 20 into y. Then T1 puts 9, as y − 1, and wants to commit. What is y?',
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { b, one, two } = await openAccounts(stage);
    const t1 = new ManualTransaction(stage, one);
    await t1.read('y');
    stage.restart(b);
    await stage.write(two, 'y', '20');
    await t1.write('y', '9');
    const isCommitted = await t1.commit();
    return `T1 ${isCommitted ? 'commits' : 'aborts'}, and y = ${(await stage.read(two, 'y')).y}`;
  },
  answer: 'T1 aborts, and y = 20',
  ruleOff: {
    rule: 'a transaction holds its locks until its end, so it aborts when a server has lost them (lecture 11)',
    bug: 'A server treats a transaction that it does not know as a new one.',
    patches: [
      { file: 'two-phase-commit/coordinator.ts', find: 'transaction.branches.get(shard) ?? null', replace: 'null' },
    ],
  },
  anomaly: 'T1 commits, and y = 9',
};
