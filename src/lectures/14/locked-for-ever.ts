import { farm } from '../../compare/systems/farm.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import type { Question } from '../question.ts';
import { KEY, nameReplicas } from './memory.ts';

/** Time after which LOCK is in the primary's log, ms. */
const LOCKED_MS = 0.006;

export const lockedForEver: Question = {
  id: 'locked-for-ever',
  question: 'A coordinator crashes while it holds the lock on x, and never comes back. Is x locked forever?',
  system: farm,
  topology: rack,
  async play(stage) {
    const [one, two] = stage.system.clients as [SimNode, SimNode];
    nameReplicas(stage, { T1: one, T2: two });
    const hand = new ManualTransaction(stage, one);
    await hand.write(KEY, 'never committed');
    void hand.commit();
    await stage.sleep(LOCKED_MS);
    stage.crash(one);
    await stage.sleep(100);
    const written = stage.write(two, KEY, 'value').then(({ status }) => status);
    const outcome = await Promise.race([written, stage.sleep(5_000)]);
    return outcome === 'done' ? 'no: recovery ends the transaction' : 'yes: nobody can write it any more';
  },
  answer: 'no: recovery ends the transaction',
  ruleOff: {
    rule: 'recovery decides every transaction whose coordinator has failed (paper, section 5.3)',
    bug: 'Recovery looks only at the regions that have lost a replica.',
    patches: [
      {
        file: 'farm/configuration-manager.ts',
        find: '      !this.#members.has(coordinatorOf(tx)) ||\n',
        replace: '',
      },
    ],
  },
  anomaly: 'yes: nobody can write it any more',
};
