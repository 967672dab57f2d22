import { expectPorcupine } from '../../key-value/versioned/expect-porcupine.ts';
import { oneWriterPerVersion } from '../../key-value/versioned/properties.ts';
import { expectPutsCounted, RacingClients } from '../../key-value/versioned/racing-clients.ts';
import { definePort } from '../../lab-test/define-port.ts';
import { defineKvsrvTest } from '../define-kvsrv-test.ts';
import { needlessMaybes, putConcurrentReliable } from '../server/put-concurrent-reliable.ts';

const CLIENTS = 10;

export const putConcurrentReliablePort = definePort(defineKvsrvTest, putConcurrentReliable, {
  minimum: { operations: 2 * CLIENTS },
  async run({ cluster }) {
    const { counts, done } = new RacingClients(cluster, { clients: CLIENTS, keys: ['k'], forMs: 1_000 });
    await done;
    await expectPutsCounted(cluster, cluster.newClerk(), { key: 'k', counts, isExact: true });
    expectPorcupine(cluster.history.operations());
    if (counts.ErrMaybe > 0) cluster.failBeyondCourse('further check', oneWriterPerVersion, needlessMaybes(counts));
  },
});
