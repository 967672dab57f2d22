import { frangipani } from '../../compare/systems/frangipani.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { workstationsOf } from './workstations.ts';

export const twoReaders: Question = {
  id: 'two-readers',
  question:
    'Workstations WS1 and WS2 read the same file again and again. Does each read take the file’s lock away from the other?',
  system: frangipani,
  topology: datacenter,
  async play(stage) {
    const [ws1, ws2] = workstationsOf(stage);
    await stage.call(ws1, 'create', '/f');
    for (const each of [ws1, ws2, ws1, ws2]) await stage.call(each, 'read', '/f');
    const startMs = stage.world.nowMs;
    stage.begin();
    for (const each of [ws1, ws2, ws1, ws2]) await stage.call(each, 'read', '/f');
    return stage.world.nowMs - startMs < 0.01 ? 'no, both have a copy' : 'yes, every read waits for the lock';
  },
  answer: 'no, both have a copy',
  ruleOff: {
    rule: 'there are shared read locks as well as exclusive write locks (lecture 12, coherence optimizations)',
    bug: 'All locks are exclusive.',
    patches: [
      {
        file: 'frangipani/transaction.ts',
        find: 'clerk.acquire(lock, mode)',
        replace: "clerk.acquire(lock, mode && 'exclusive')",
      },
    ],
  },
  anomaly: 'yes, every read waits for the lock',
};
