import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { audit, BANK, inWords, openAccounts, SETTLED_MS, silence, transferWithoutEnd } from './cast.ts';

export const locksAfterRestart: Question = {
  id: 'locks-after-restart',
  question: `${BANK} A has committed. B has voted YES and restarted, and cannot reach the coordinator TC yet. T2 reads x and y. What does it print?`,
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { b, tc, one, two } = await openAccounts(stage);
    const t1 = await transferWithoutEnd(stage, one);
    stage.faults.inject({ kind: 'crash-point', node: b.id, after: 'reply', skip: 0 });
    await t1.commit();
    silence(stage, tc, b);
    silence(stage, b, tc);
    stage.restart(b);
    const t2 = audit(stage, two);
    await stage.sleep(SETTLED_MS);
    silence(stage, tc, b, false);
    silence(stage, b, tc, false);
    return inWords(await t2);
  },
  answer: 'T2 sees x = 11 and y = 9: all of T1',
  ruleOff: {
    rule: 'B must continue to hold the transaction’s locks after a reboot (lecture 11)',
    bug: 'After a restart, prepared transactions have no locks.',
    patches: [
      {
        file: 'two-phase-commit/participant.ts',
        find: 'for (const key of locked) void this.#locks.acquire(tid, key);',
        replace: '',
      },
    ],
  },
  anomaly: 'T2 sees x = 11 and y = 10: half of T1',
};
