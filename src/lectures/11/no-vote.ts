import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { BANK, openAccounts, SETTLED_MS, transferWithoutEnd } from './cast.ts';

export const noVote: Question = {
  id: 'no-vote',
  question: `${BANK} A has voted YES, but B has crashed permanently. Can anybody ever use x again?`,
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { b, one, two } = await openAccounts(stage);
    const t1 = await transferWithoutEnd(stage, one);
    stage.crash(b);
    void t1.commit();
    const x = stage.read(two, 'x').then(({ x }) => `yes, T1 is aborted: x = ${x}`);
    return Promise.race([x, stage.sleep(SETTLED_MS).then(() => 'no, the coordinator waits for the vote')]);
  },
  answer: 'yes, T1 is aborted: x = 10',
  ruleOff: {
    rule: 'if TC never gets a YES or NO, TC can time out, and abort (lecture 11)',
    bug: 'The coordinator waits for every vote.',
    patches: [
      {
        file: 'two-phase-commit/coordinator.ts',
        find: '} while (performance.now() < untilMs);',
        replace: '} while (untilMs > 0);',
      },
    ],
  },
  anomaly: 'no, the coordinator waits for the vote',
};
