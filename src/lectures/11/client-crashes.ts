import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { openAccounts, SETTLED_MS, transferWithoutEnd } from './cast.ts';

export const clientCrashes: Question = {
  id: 'client-crashes',
  question:
    'T1 has locked x, and its client crashes before END-X. The coordinator TC is alive. Can anybody ever use x again?',
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { one, two } = await openAccounts(stage);
    await transferWithoutEnd(stage, one);
    stage.crash(one);
    const read = await Promise.race([stage.read(two, 'x'), stage.sleep(2 * SETTLED_MS)]);
    return read ? 'yes: T1 is aborted, and T2 gets x' : 'no: x stays locked';
  },
  answer: 'yes: T1 is aborted, and T2 gets x',
  ruleOff: {
    rule: 'TC can time out and abort as long as it has sent no COMMIT (lecture 11)',
    bug: 'The coordinator waits for its client forever.',
    patches: [
      { file: 'two-phase-commit/coordinator.ts', find: '() => this.#abort(transaction.tid)', replace: '() => {}' },
    ],
  },
  anomaly: 'no: x stays locked',
};
