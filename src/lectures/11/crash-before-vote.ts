import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { audit, BANK, inWords, openAccounts, transferWithoutEnd } from './cast.ts';

export const crashBeforeVote: Question = {
  id: 'crash-before-vote',
  question: `${BANK} B crashes after T1 has used y, and is back before PREPARE. T2 reads x and y. What does it print?`,
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { b, one, two } = await openAccounts(stage);
    const t1 = await transferWithoutEnd(stage, one);
    stage.crash(b);
    await stage.sleep(10);
    stage.restart(b);
    await t1.commit();
    return inWords(await audit(stage, two));
  },
  answer: 'T2 sees x = 10 and y = 10: nothing of T1',
  ruleOff: 'TP04',
  anomaly: 'T2 sees x = 11 and y = 10: half of T1',
};
