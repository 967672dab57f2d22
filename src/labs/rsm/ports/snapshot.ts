import { definePort } from '../../lab-test/define-port.ts';
import { defineRsmTest } from '../define-rsm-test.ts';
import { expectTrimmed, MAX_RAFT_STATE, snapshot } from '../replicas/snapshot.ts';
import { Submitter } from './submitter.ts';

const SUMS = 100;

export const snapshotPort = definePort(defineRsmTest, snapshot, {
  maxRaftState: MAX_RAFT_STATE,
  minimum: { sums: SUMS + 1, faults: { restart: 3 } },
  async run({ cluster }) {
    const submitter = new Submitter(cluster);
    for (let sum = 0; sum < SUMS; sum++) await submitter.increment();
    await submitter.expectCounter(SUMS);
    expectTrimmed(cluster);
    cluster.crashAll();
    cluster.restartAll();
    await submitter.increment();
    await submitter.expectCounter(SUMS + 1);
  },
});
