import { definePort } from '../../lab-test/define-port.ts';
import { defineLockTest } from '../lock/define-lock-test.ts';
import { reliableNested, waitForNested } from '../lock/reliable-nested.ts';

const STEPS = [
  ['acquire', 'outer'],
  ['acquire', 'inner'],
  ['release', 'inner'],
  ['release', 'outer'],
  ['acquire', 'inner'],
  ['acquire', 'outer'],
  ['release', 'outer'],
  ['acquire', 'outer'],
  ['release', 'inner'],
  ['release', 'outer'],
] as const;

export const reliableNestedPort = definePort(defineLockTest, reliableNested, {
  minimum: { uses: STEPS.length },
  async run({ cluster }) {
    const client = cluster.newClient();
    for (const [use, lock] of STEPS) await cluster.soon(client[use](lock));
  },
  end(cluster, ending) {
    ending.stage('a client waits for one of two locks that another client holds');
    return waitForNested(cluster);
  },
});
