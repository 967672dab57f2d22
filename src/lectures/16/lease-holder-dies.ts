import { memcache } from '../../compare/systems/memcache.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { storeV1, valueOfK } from './cast.ts';

export const leaseHolderDies: Question = {
  id: 'lease-holder-dies',
  question: 'C1 holds the lease to refresh k, and crashes. Can anybody else ever read k?',
  system: memcache,
  topology: threeRegions,
  async play(stage) {
    const { one, two } = await storeV1(stage);
    stage.faults.inject({ kind: 'crash-point', node: one.id, after: 'send', skip: 1 });
    void stage.call(one, 'request', { id: 'unfinished', steps: [{ op: 'read', key: 'k' }] });
    await stage.sleep(10);
    const startMs = stage.world.nowMs;
    const read = valueOfK(stage, two).then(
      (value) => `yes, after ${Math.round((stage.world.nowMs - startMs) / 1_000)} s: ${value}`,
    );
    return Promise.race([read, stage.sleep(5_000).then(() => 'no, everybody waits for C1')]);
  },
  answer: 'yes, after 1 s: v1',
  ruleOff: {
    rule: 'a lease expires (paper, section 3.2.1)',
    bug: 'A lease lasts until its client has set the value.',
    patches: [
      {
        file: 'memcache/cache-server.ts',
        find: 'entry.lease !== undefined && nowMs < entry.lease.untilMs',
        replace: 'entry.lease !== undefined',
      },
    ],
  },
  anomaly: 'no, everybody waits for C1',
};
