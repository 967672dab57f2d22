import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { audit, BANK, inWords, openAccounts, SETTLED_MS, TRANSFER, untilPrepared } from './cast.ts';

export const abortAfterYes: Question = {
  id: 'abort-after-yes',
  question: `${BANK} B has voted YES, and then hears nothing from the coordinator TC. What if B aborted, to release its locks? Later, T2 reads x and y.`,
  whatIf: true,
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { b, tc, one, two } = await openAccounts(stage);
    void stage.request(one, ...TRANSFER).catch(() => {});
    await untilPrepared(stage, b);
    // COMMIT reaches x’s server only.
    stage.faults.inject({ kind: 'crash-point', node: tc.id, after: 'send', skip: 0 });
    await stage.sleep(SETTLED_MS);
    stage.restart(tc);
    await stage.sleep(SETTLED_MS);
    return inWords(await audit(stage, two));
  },
  answer: 'T2 sees x = 11 and y = 9: all of T1',
  ruleOff: {
    rule: 'if B voted YES, it must block: wait for the decision of TC (lecture 11)',
    bug: 'A participant that hears nothing for a second aborts.',
    patches: [
      {
        file: 'two-phase-commit/participant.ts',
        find: '(fate === undefined && !this.#state.prepared.has(tid))',
        replace: 'fate === undefined',
      },
    ],
  },
  anomaly: 'T2 sees x = 11 and y = 10: half of T1',
};
