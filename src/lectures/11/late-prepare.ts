import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { audit, BANK, inWords, openAccounts, SETTLED_MS, silence, transferWithoutEnd } from './cast.ts';

export const latePrepare: Question = {
  id: 'late-prepare',
  question: `${BANK} B hears nothing for a long time, and aborts T1 unilaterally. Then PREPARE comes after all. T2 reads x and y. What does it print?`,
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { b, tc, one, two } = await openAccounts(stage);
    const t1 = await transferWithoutEnd(stage, one);
    silence(stage, tc, b);
    silence(stage, b, tc);
    await stage.sleep(SETTLED_MS);
    silence(stage, tc, b, false);
    silence(stage, b, tc, false);
    await t1.commit();
    return inWords(await audit(stage, two));
  },
  answer: 'T2 sees x = 10 and y = 10: nothing of T1',
  ruleOff: {
    rule: 'a server that has aborted alone responds NO to a future PREPARE (lecture 11)',
    bug: 'A participant votes YES for a transaction that it does not know.',
    patches: [
      {
        file: 'two-phase-commit/participant.ts',
        find: 'if (branch?.id !== id) return false;',
        replace: 'if (branch?.id !== id) return true;',
      },
    ],
  },
  anomaly: 'T2 sees x = 11 and y = 10: half of T1',
};
