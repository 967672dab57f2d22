import { wholeValues } from '../../key-value/properties.ts';
import { defineKvTest } from '../define-kv-test.ts';
import { expectOddTexts, ODD_TEXT_COUNT, writeOddTexts } from '../odd-texts.ts';

export const oddTexts = defineKvTest({
  name: 'kvraft/service/odd-texts',
  title: 'any string works as a key or value: empty, __proto__, multi-line',
  property: wholeValues,
  servers: 3,
  isExtra: true,
  faults: ['all servers restarted'],
  minimum: { operations: 4 * ODD_TEXT_COUNT, faults: { restart: 3 } },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    await writeOddTexts(cluster, clerk);
    await expectOddTexts(cluster, clerk);
    cluster.restartAll();
    await expectOddTexts(cluster, clerk);
  },
});
