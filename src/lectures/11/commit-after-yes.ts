import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { audit, BANK, inWords, openAccounts, SETTLED_MS, transferWithoutEnd, untilPrepared } from './cast.ts';

export const commitAfterYes: Question = {
  id: 'commit-after-yes',
  question: `${BANK} A has voted NO. B has voted YES, and then hears nothing. What if B committed alone? Later, T2 reads x and y.`,
  whatIf: true,
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { a, b, tc, one, two } = await openAccounts(stage);
    const t1 = await transferWithoutEnd(stage, one);
    stage.crash(a);
    stage.restart(a);
    void t1.commit();
    await untilPrepared(stage, b);
    stage.crash(tc);
    await stage.sleep(SETTLED_MS);
    stage.restart(tc);
    await stage.sleep(SETTLED_MS);
    return inWords(await audit(stage, two));
  },
  answer: 'T2 sees x = 10 and y = 10: nothing of T1',
  ruleOff: {
    rule: 'B cannot unilaterally commit either: A might have voted NO (lecture 11)',
    bug: 'A participant that has voted YES and hears nothing for a second commits.',
    patches: [
      {
        file: 'two-phase-commit/participant.ts',
        find: "if (fate === 'commit') this.#commit(tid);",
        replace: "if (fate === 'commit' || (fate === undefined && this.#state.prepared.has(tid))) this.#commit(tid);",
      },
    ],
  },
  anomaly: 'T2 sees x = 10 and y = 9: half of T1',
};
