import { wholeValues } from '../../key-value/properties.ts';
import { expectSizes } from '../../key-value/sizes.ts';
import { defineKvTest } from '../define-kv-test.ts';
import { expectOddTexts, ODD_TEXT_COUNT, writeOddTexts } from '../odd-texts.ts';
import { fillLog } from '../unanswered-append.ts';

export const oddTextsInSnapshots = defineKvTest({
  name: 'kvraft/snapshots/odd-texts-in-snapshots',
  title: 'any string survives a snapshot, as a key and as a value',
  property: wholeValues,
  servers: 3,
  maxRaftState: 1000,
  isExtra: true,
  faults: ['all servers restarted from their snapshots'],
  minimum: { operations: 3 * ODD_TEXT_COUNT, faults: { restart: 3 } },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    await writeOddTexts(cluster, clerk);
    await fillLog(cluster, clerk);
    expectSizes(cluster);
    cluster.restartAll();
    await expectOddTexts(cluster, clerk);
  },
});
