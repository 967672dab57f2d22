import { farm } from '../../compare/systems/farm.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import type { Question } from '../question.ts';
import { KEY, nameReplicas } from './memory.ts';

/** Time after which LOCK is in the primary's log, and the coordinator does not know it yet, ms. */
const LOCKED_MS = 0.006;

export const crashAfterLock: Question = {
  id: 'crash-after-lock',
  question:
    'A transaction has all its locks. Its coordinator crashes before it could see that something it read has changed. Does recovery commit?',
  system: farm,
  topology: rack,
  async play(stage) {
    const [one, two, reader] = stage.system.clients as [SimNode, SimNode, SimNode];
    nameReplicas(stage, { T1: one, T2: two, reader });
    const hand = new ManualTransaction(stage, one);
    await hand.read('y');
    await hand.write(KEY, 'based on an old y');
    await stage.write(two, 'y', 'changed');
    stage.begin();
    void hand.commit();
    await stage.sleep(LOCKED_MS);
    stage.crash(one);
    await stage.sleep(100);
    return (await stage.read(reader, KEY))[KEY] === null ? 'no, it aborts' : 'yes, with a write that should not be';
  },
  answer: 'no, it aborts',
  ruleOff: {
    rule: 'a complete set of LOCK records does not tell that the transaction committed: maybe VALIDATE failed (lecture 14, fault tolerance)',
    bug: 'Recovery commits whatever is locked everywhere.',
    patches: [
      {
        file: 'farm/recovery.ts',
        find: "return votes.includes('commit-backup') && votes",
        replace: 'return votes',
      },
    ],
  },
  anomaly: 'yes, with a write that should not be',
};
