import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { background } from '../../lab-test/background.ts';
import { definePort } from '../../lab-test/define-port.ts';
import type { Property } from '../../lab-test/failure.ts';
import { within } from '../../lab-test/within.ts';
import type { RsmCluster } from '../cluster.ts';
import { defineRsmTest } from '../define-rsm-test.ts';
import { ownResult, submissionsReturn } from '../properties.ts';
import { leaderPartition } from '../replicas/leader-partition.ts';
import { Submitter } from './submitter.ts';

const SUBMISSIONS = 100;
const SUBMITTING_MS = 10;
/** The requests must wait for so long after the majority has moved on, and return so soon after the heal. */
const LIMIT_MS = 1_000;

const leaderKeepsWaiting: Property = {
  name: 'a leader keeps waiting',
  kind: 'liveness',
  statement:
    'submit() waits for its entry for as long as its server believes that it leads (replicated state machine lab)',
  hint: 'submit() gives up after a timeout, and not when the term has changed or another entry has appeared at its index',
};

export const leaderPartitionPort = definePort(defineRsmTest, leaderPartition, {
  minimum: { sums: 2, faults: { partition: 2 } },
  async run({ cluster }) {
    const submitter = new Submitter(cluster);
    await submitter.expectCounter(await submitter.increment());
    const { leader } = submitter;
    const others = cluster.others(leader);
    cluster.partition([leader], others);
    const refused = background(Promise.all(Array.from({ length: SUBMISSIONS }, () => expectRefused(cluster, leader))));
    await cluster.elapse(SUBMITTING_MS);
    const sum = await submitter.increment(others);
    if ((await within(cluster.world, LIMIT_MS, refused)) !== undefined) await judgeEarlyReturn(cluster, leader);
    cluster.heal();
    if ((await within(cluster.world, LIMIT_MS, refused)) === undefined) {
      cluster.fail(submissionsReturn, {
        message: 'requests at a deposed leader are still blocked',
        expected: `all of them return within ${LIMIT_MS / 1000} s after the partition heals`,
        actual: 'some have not returned',
      });
    }
    await submitter.expectCounter(sum);
  },
});

async function expectRefused(cluster: RsmCluster, leader: SimNode): Promise<void> {
  if (!(await cluster.submitAt(leader))) return;
  cluster.fail(ownResult, {
    message: 'a request succeeded at a leader without a majority',
    expected: 'ErrWrongLeader: its entry was never committed',
    actual: 'OK',
  });
}

/** The original also fails a leader that steps down without a majority, which is correct (thesis §6.2). */
async function judgeEarlyReturn(cluster: RsmCluster, leader: SimNode): Promise<void> {
  const details = {
    message: 'all requests at a partitioned leader returned before the partition healed',
    expected: `some still wait ${LIMIT_MS / 1000} s after the majority has executed a request`,
  };
  if ((await cluster.state(leader))?.isLeader) {
    cluster.fail(leaderKeepsWaiting, { ...details, actual: `none waits, although ${leader.spec.name} claims to lead` });
  }
  cluster.failBeyondCourse('advice', leaderKeepsWaiting, {
    ...details,
    actual: `none waits, and ${leader.spec.name} has stepped down`,
    hint: 'a leader without a majority may step down, but the course’s own test fails it: `labs go test` shows that',
  });
}
