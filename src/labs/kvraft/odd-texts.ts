import { known } from '../../base/assert.ts';
import { asKeys, ODD_TEXTS } from '../../testkit/key-value/everyday-texts.ts';
import type { KvClerk } from '../../testkit/key-value/kv-clerk.ts';
import type { KvCluster } from './cluster.ts';

/** Writes every odd text once as a key and once as a value. A key that nobody has written is empty. */
export async function writeOddTexts(cluster: KvCluster, clerk: KvClerk): Promise<void> {
  const keys = asKeys(cluster.world, ODD_TEXTS);
  for (const key of keys) await cluster.expectValue(clerk, key, '');
  for (const [i, key] of keys.entries()) {
    if (i % 2 === 0) await cluster.soon(clerk.put(key, valueUnder(i)));
    else await cluster.soon(clerk.append(key, valueUnder(i)));
  }
}

/** Reads the values that {@link writeOddTexts} wrote. */
export async function expectOddTexts(cluster: KvCluster, clerk: KvClerk): Promise<void> {
  for (const [i, key] of asKeys(cluster.world, ODD_TEXTS).entries())
    await cluster.expectValue(clerk, key, valueUnder(i));
}

export const ODD_TEXT_COUNT = ODD_TEXTS.length;

function valueUnder(key: number): string {
  return known(ODD_TEXTS[(key + 1) % ODD_TEXTS.length], `odd text after ${key}`);
}
