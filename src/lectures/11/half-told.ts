import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { audit, BANK, inWords, openAccounts, silence, TRANSFER, untilPrepared } from './cast.ts';

export const halfTold: Question = {
  id: 'half-told',
  question: `${BANK} A has committed, but the COMMIT to B is still on its way. T2 reads x and y. What does it print?`,
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { b, tc, one, two } = await openAccounts(stage);
    const t1 = stage.request(one, ...TRANSFER);
    await untilPrepared(stage, b);
    silence(stage, tc, b);
    await t1;
    await stage.sleep(5);
    const t2 = audit(stage, two);
    await stage.sleep(100);
    silence(stage, tc, b, false);
    return inWords(await t2);
  },
  answer: 'T2 sees x = 11 and y = 9: all of T1',
  ruleOff: 'TP02',
  anomaly: 'T2 sees x = 11 and y = 10: half of T1',
};
