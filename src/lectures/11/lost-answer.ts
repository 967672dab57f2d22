import { known } from '../../base/assert.ts';
import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { openAccounts, transferWithoutEnd } from './cast.ts';

export const lostAnswer: Question = {
  id: 'lost-answer',
  question:
    'T1 has committed, but the answer to its client gets lost. A and B acknowledge. During another client’s transaction, the coordinator TC drops T1 from its list of commits. What is T1’s client told when it asks again?',
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { one } = await openAccounts(stage);
    const t1 = await transferWithoutEnd(stage, one);
    const told = t1.commit();
    await stage.sleep(0.001);
    stage.cutOff(one);
    await stage.sleep(10);
    await stage.write(known(stage.system.clients[3], 'second client of TC'), 'x', '12');
    stage.heal();
    return (await told) ? '“committed”' : '“aborted”, although the money has moved';
  },
  answer: '“committed”',
  ruleOff: {
    rule: 'TC keeps the last outcome of each client, as any at-most-once server does (lectures 2 and 11)',
    bug: 'The coordinator treats a forgotten transaction as aborted.',
    patches: [
      {
        file: 'two-phase-commit/coordinator-state.ts',
        find: 'this.#latest.get(session) === tid',
        replace: 'this.commits.has(tid)',
      },
    ],
  },
  anomaly: '“aborted”, although the money has moved',
};
