import { beyondCourse } from '../../lab-test/checks.ts';
import { definePort } from '../../lab-test/define-port.ts';
import { defineRsmTest } from '../define-rsm-test.ts';
import { leaderFailure } from '../replicas/leader-failure.ts';
import { Submitter } from './submitter.ts';

export const leaderFailurePort = definePort(defineRsmTest, leaderFailure, {
  minimum: { sums: 2, faults: { isolate: 1, reconnect: 1 } },
  async run({ cluster }) {
    const { world, servers } = cluster;
    const submitter = new Submitter(cluster);
    const increment = async () => {
      if (world.variation.year === 2025) return submitter.increment();
      const sum = await submitter.trySubmit('inc');
      // The test of 2026 takes a request that all servers refuse for the sum 0.
      if (sum === undefined) beyondCourse(world, 'further check', () => submitter.failRefused());
      return sum ?? 0;
    };
    await submitter.expectCounter(await increment());
    const { leader } = submitter;
    cluster.disconnect(leader);
    const sum = await increment();
    await submitter.expectCounter(sum, servers.length - 1);
    cluster.connect(leader);
    await submitter.expectCounter(sum);
  },
});
