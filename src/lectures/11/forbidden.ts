import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import type { Question } from '../question.ts';
import { openAccounts } from './cast.ts';

export const forbidden: Question = {
  id: 'forbidden',
  question:
    'T1 gets x. T2 gets x and puts 2. Then T1 puts 1. The outcome, x = 1, is that of T2 before T1, so it would be right. Does two-phase locking let it happen?',
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { one, two } = await openAccounts(stage);
    const [t1, t2] = [new ManualTransaction(stage, one), new ManualTransaction(stage, two)];
    await t1.read('x');
    const second = (async () => {
      await t2.read('x');
      await t2.write('x', '2');
      return t2.commit();
    })();
    const hasWaited = !(await Promise.race([second, stage.sleep(100)]));
    await t1.write('x', '1');
    await t1.commit();
    await second;
    const { x } = await stage.read(one, 'x');
    return `${hasWaited ? 'no, T2 has to wait' : 'yes, T2 does not wait'}: x = ${x}`;
  },
  answer: 'no, T2 has to wait: x = 2',
  ruleOff: {
    rule: 'a transaction must acquire a record’s lock before using it (lecture 11)',
    bug: 'A get takes no lock.',
    patches: [
      {
        file: 'two-phase-commit/participant.ts',
        find: 'const isLocked = await this.#locks.acquire(tid, key);',
        replace: 'const isLocked = value === undefined || (await this.#locks.acquire(tid, key));',
      },
    ],
  },
  anomaly: 'yes, T2 does not wait: x = 1',
};
