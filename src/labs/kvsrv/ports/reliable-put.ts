import { expectAnswer, expectFound } from '../../key-value/versioned/expect-answer.ts';
import { definePort } from '../../lab-test/define-port.ts';
import { defineKvsrvTest } from '../define-kvsrv-test.ts';
import { reliablePut } from '../server/reliable-put.ts';

export const reliablePutPort = definePort(defineKvsrvTest, reliablePut, {
  minimum: { operations: 5 },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    const put = (key: string, version: number) => cluster.soon(clerk.put(key, 'first', version));
    await expectAnswer(put('k', 0), 'OK', 'version 0 creates the key');
    await expectFound(cluster.soon(clerk.get('k')), { value: 'first', version: 1 });
    await expectAnswer(put('k', 0), 'ErrVersion', 'the put has version 0, but the key has version 1');
    await expectAnswer(put('other', 1), 'ErrNoKey', 'there is no such key');
    await expectFound(cluster.soon(clerk.get('other')), { value: '', version: 0 });
  },
  async end(cluster, ending) {
    ending.stage('a client replaces a value with the empty string');
    const clerk = cluster.newClerk();
    await expectAnswer(cluster.soon(clerk.put('k', '', 1)), 'OK', 'the key has version 1');
    await expectFound(cluster.soon(clerk.get('k')), { value: '', version: 2 });
  },
});
