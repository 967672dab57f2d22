import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { BANK, openAccounts, SETTLED_MS, transferWithoutEnd } from './cast.ts';

export const noPrepare: Question = {
  id: 'no-prepare',
  question: `${BANK} The coordinator TC crashes before it sends PREPARE. Does B release its lock on y?`,
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { tc, one, two } = await openAccounts(stage);
    await transferWithoutEnd(stage, one);
    stage.crash(tc);
    const y = stage.read(two, 'y').then(({ y }) => `yes, it aborts alone: y = ${y}`);
    return Promise.race([y, stage.sleep(SETTLED_MS).then(() => 'no, y stays locked until the coordinator is back')]);
  },
  answer: 'yes, it aborts alone: y = 10',
  ruleOff: {
    rule: 'a server that has not responded to PREPARE can unilaterally abort, and release locks (lecture 11)',
    bug: 'A participant waits for its coordinator in any case.',
    patches: [
      {
        file: 'two-phase-commit/participant.ts',
        find: ' || (fate === undefined && !this.#state.prepared.has(tid))',
        replace: '',
      },
    ],
  },
  anomaly: 'no, y stays locked until the coordinator is back',
};
