import { definePort } from '../../lab-test/define-port.ts';
import { defineLockTest } from '../lock/define-lock-test.ts';
import { reliableBasic, takeInTurn } from '../lock/reliable-basic.ts';

export const reliableBasicPort = definePort(defineLockTest, reliableBasic, {
  minimum: { uses: 2 },
  async run({ cluster }) {
    const client = cluster.newClient();
    await cluster.soon(client.acquire('l'));
    await cluster.soon(client.release('l'));
  },
  end(cluster, ending) {
    ending.stage('other clients take the lock that was released');
    return takeInTurn(cluster);
  },
});
