import { expectFound, failPut, type VersionedClerk } from '../../testkit/key-value/versioned/versioned-clerk.ts';
import type { Kvraft1Cluster } from './cluster.ts';

/** The original goes on for ever. Each version needs a lost reply, so no correct service comes near this number. */
const VERSIONS_MAX = 100;

/** A value that a key has, or is to get, and the version that the key has. */
export interface Entry {
  key: string;
  value: string;
  version: number;
}

/**
 * Puts a value with one version after the other, until a put returns OK (Go: `PutAtLeastOnce`).
 *
 * @param wait limits the time of each put.
 * @returns the entry with its new version.
 */
export async function putAtLeastOnce(
  cluster: Kvraft1Cluster,
  clerk: VersionedClerk,
  { key, value, version }: Entry,
  wait = <T>(put: Promise<T>) => cluster.soon(put),
): Promise<Entry> {
  for (let at = version; ; at++) {
    const answer = await wait(clerk.put(key, value, at));
    if (answer === 'OK') return { key, value, version: at + 1 };
    if (answer !== 'ErrNoKey' && at - version < VERSIONS_MAX) continue;
    cluster.expectLinearizable();
    failPut(clerk, [key, value, at], answer, 'OK');
  }
}

/** @throws PropertyViolated unless a get returns the entry (Go: `CheckGet`). */
export function expectEntry(cluster: Kvraft1Cluster, clerk: VersionedClerk, entry: Entry): Promise<void> {
  return expectFound(cluster, clerk, entry, () => cluster.expectLinearizable());
}
