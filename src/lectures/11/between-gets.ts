import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import type { Question } from '../question.ts';
import { BANK, inWords, openAccounts, TRANSFER } from './cast.ts';

export const betweenGets: Question = {
  id: 'between-gets',
  question: `${BANK} T1 tries to run entirely between T2’s get(x) and get(y). What does T2 print?`,
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { one, two } = await openAccounts(stage);
    const t2 = new ManualTransaction(stage, two);
    const x = await t2.read('x');
    const t1 = stage.request(one, ...TRANSFER);
    await stage.sleep(50);
    const y = await t2.read('y');
    await t2.commit();
    await t1;
    return inWords(`${x},${Number.parseInt(y ?? '', 10)}`);
  },
  answer: 'T2 sees x = 10 and y = 10: nothing of T1',
  ruleOff: 'TP01',
  anomaly: 'T2 sees x = 10 and y = 9: half of T1',
};
