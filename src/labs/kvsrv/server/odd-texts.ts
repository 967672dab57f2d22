import { known } from '../../../base/assert.ts';
import { wholeValues } from '../../key-value/properties.ts';
import { expectAnswer, expectFound } from '../../key-value/versioned/expect-answer.ts';
import { ODD_TEXTS } from '../../kvraft/odd-texts.ts';
import { defineKvsrvTest } from '../define-kvsrv-test.ts';

export const oddTexts = defineKvsrvTest({
  name: 'kvsrv/odd-texts',
  title: 'any string works as a key or value: empty, __proto__, multi-line',
  property: wholeValues,
  hint: 'an empty value is taken for a missing key; in TypeScript, a plain object stands in for a Map, and has inherited keys such as __proto__',
  isExtra: true,
  minimum: { operations: 3 * ODD_TEXTS.length },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    for (const key of ODD_TEXTS) await expectFound(cluster.soon(clerk.get(key)), { value: '', version: 0 });
    for (const [i, key] of ODD_TEXTS.entries()) {
      await expectAnswer(cluster.soon(clerk.put(key, valueUnder(i), 0)), 'OK', 'version 0 creates the key');
    }
    for (const [i, key] of ODD_TEXTS.entries()) {
      await expectFound(cluster.soon(clerk.get(key)), { value: valueUnder(i), version: 1 });
    }
  },
});

function valueUnder(key: number): string {
  return known(ODD_TEXTS[(key + 1) % ODD_TEXTS.length], `odd text after ${key}`);
}
