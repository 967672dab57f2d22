import type { KvClerk } from '../../key-value/kv-clerk.ts';
import { wholeValues } from '../../key-value/properties.ts';
import { readWithoutMinorities } from '../../key-value/read-without-minorities.ts';
import { usualCauses } from '../../lab-test/failure.ts';
import type { KvCluster } from '../cluster.ts';
import { defineKvTest } from '../define-kv-test.ts';

const ROUNDS = 3;

const REPEATED = {
  message: 'a client wrote the same string more than once, and a repeated write did not take effect',
  hint: usualCauses('a duplicate is recognized by what it writes, not by client id and request number'),
};
const EMPTY = {
  message: 'a put of the empty string did not replace the value',
  hint: usualCauses('an empty string is taken for a missing value'),
};

export const sameTexts = defineKvTest({
  name: 'kvraft/service/same-texts',
  title: 'two writes of the same string, even an empty one, are not mistaken for duplicates',
  property: wholeValues,
  servers: 3,
  isExtra: true,
  minimum: { operations: ROUNDS * 10 },
  async run({ cluster }) {
    const [one, other] = [cluster.newClerk(), cluster.newClerk()];
    for (let round = 0; round < ROUNDS; round++) {
      const key = `k${round}`;
      for (let i = 0; i < 3; i++) await cluster.soon(one.append(key, 'x'));
      await expectText(cluster, one, { key, text: 'xxx', otherwise: REPEATED });
      await cluster.soon(one.put(key, 'a'));
      await cluster.soon(other.put(key, 'b'));
      await cluster.soon(one.put(key, 'a'));
      await expectText(cluster, other, { key, text: 'a', otherwise: REPEATED });
      await cluster.soon(one.put(key, ''));
      await expectText(cluster, other, { key, text: '', otherwise: EMPTY });
    }
  },
  // The scenario leaves only empty values, which a server that has nothing would return, too.
  async end(cluster, ending) {
    ending.stage('a client appends to an empty value');
    await cluster.soon(cluster.newClerk().append('k0', 'x'));
    await readWithoutMinorities(cluster, [cluster], ending);
  },
});

interface ExpectedText {
  key: string;
  text: string;
  otherwise: { message: string; hint: string };
}

/** Nothing fails in this test, so a text that is missing has not been lost. */
async function expectText(cluster: KvCluster, clerk: KvClerk, { key, text, otherwise }: ExpectedText): Promise<void> {
  const value = await cluster.soon(clerk.get(key));
  if (value === text) return;
  cluster.fail(wholeValues, { ...otherwise, expected: JSON.stringify(text), actual: JSON.stringify(value) });
}
