import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { audit, BANK, inWords, openAccounts, SETTLED_MS, transferWithoutEnd } from './cast.ts';

export const crashAfterYes: Question = {
  id: 'crash-after-yes',
  question: `${BANK} B votes YES, crashes, and comes back. The coordinator TC has decided to commit. T2 reads x and y. What does it print?`,
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { b, one, two } = await openAccounts(stage);
    const t1 = await transferWithoutEnd(stage, one);
    stage.faults.inject({ kind: 'crash-point', node: b.id, after: 'reply', skip: 0 });
    await t1.commit();
    await stage.sleep(10);
    stage.restart(b);
    await stage.sleep(SETTLED_MS);
    return inWords(await audit(stage, two));
  },
  answer: 'T2 sees x = 11 and y = 9: all of T1',
  ruleOff: {
    rule: 'B must remember on disk before saying YES, including modified data (lecture 11)',
    bug: 'A participant votes YES before it writes to disk.',
    patches: [
      {
        file: 'two-phase-commit/participant.ts',
        find: "this.#log.append({ type: 'prepare', tid, branch: id, locked, writes: [...branch.writes] });",
        replace:
          "queueMicrotask(() => this.#log.append({ type: 'prepare', tid, branch: id, locked, writes: [...branch.writes] }));",
      },
    ],
  },
  anomaly: 'T2 sees x = 11 and y = 10: half of T1',
};
