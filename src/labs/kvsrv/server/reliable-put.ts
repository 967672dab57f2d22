import { expectAnswer, expectFound } from '../../key-value/versioned/expect-answer.ts';
import { rightErrors } from '../../key-value/versioned/properties.ts';
import { defineKvsrvTest } from '../define-kvsrv-test.ts';

export const reliablePut = defineKvsrvTest({
  name: 'kvsrv/reliable-put',
  title: 'one client and reliable Put',
  property: rightErrors,
  minimum: { operations: 7 },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    const put = (key: string, value: string, version: number) => cluster.soon(clerk.put(key, value, version));
    await expectAnswer(put('k', 'first', 0), 'OK', 'version 0 creates the key');
    await expectFound(cluster.soon(clerk.get('k')), { value: 'first', version: 1 });
    await expectAnswer(put('k', 'second', 0), 'ErrVersion', 'the put has version 0, but the key has version 1');
    await expectAnswer(put('other', 'first', 1), 'ErrNoKey', 'there is no such key');
    await expectFound(cluster.soon(clerk.get('other')), { value: '', version: 0 });
    await expectAnswer(put('k', '', 1), 'OK', 'the key has version 1');
    await expectFound(cluster.soon(clerk.get('k')), { value: '', version: 2 });
  },
});
