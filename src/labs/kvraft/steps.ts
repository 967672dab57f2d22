import { known } from '../../base/assert.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { progress } from '../../testkit/contract/replicated.ts';
import { asKeys, ODD_TEXTS } from '../../testkit/key-value/everyday-texts.ts';
import type { KvClerk } from '../../testkit/key-value/kv-clerk.ts';
import { expectSizes } from '../../testkit/key-value/sizes.ts';
import { asJson, namedCall } from '../../testkit/lab-test/observations/calls.ts';
import { deafen } from '../../testkit/servers/lose-answers.ts';
import type { KvCluster } from './cluster.ts';

const ARRIVAL_MS_MAX = 500;
const POLL_MS = 5;

/** Waits until a request has reached a leader, which then saves its longer log. */
export async function untilStored(cluster: KvCluster, { disk }: SimNode): Promise<void> {
  const before = disk.writes;
  for (let waitedMs = 0; disk.writes === before && waitedMs < ARRIVAL_MS_MAX; waitedMs += POLL_MS) {
    await cluster.sleep(POLL_MS);
  }
}

const FILLERS = 45;
/** All fillers together make a log that is longer than a trimmed log may be. */
const FILLER_CHARS = 150;

/**
 * Makes an append that takes effect, and whose client does not hear of it and cannot ask again.
 *
 * @param working the servers that do the work. The client reaches only these.
 * @returns what lets the client retry at some servers, and expects that the append has taken effect once.
 */
export async function appendUnanswered(
  cluster: KvCluster,
  working: readonly SimNode[] = cluster.servers,
): Promise<(reachable: readonly SimNode[]) => Promise<void>> {
  const reader = cluster.clerk(working);
  const clerk = cluster.clerk(working);
  await cluster.soon(clerk.put('k', 'x start y'));
  const letHear = deafen(cluster, { from: [clerk.node], to: cluster.servers, text: 'x once y' });
  const append = clerk.append('k', 'x once y');
  let found = '';
  const isVisible = async () => {
    found = await cluster.soon(reader.get('k'));
    return found.includes('x once y');
  };
  await cluster.until(progress, isVisible, (_, withinMs) => ({
    kind: 'write-not-visible',
    write: namedCall(clerk.node, 'append', ['k', 'x once y']),
    text: 'x once y',
    read: { ...namedCall(reader.node, 'get', ['k']), result: asJson(found) },
    withinMs,
  }));
  cluster.limit(clerk, []);
  letHear();
  return async (reachable) => {
    cluster.limit(clerk, reachable);
    await cluster.soon(append);
    await cluster.expectValue(clerk, 'k', 'x start yx once y');
  };
}

/** Makes the log so long that the servers must trim everything before, and expects that they do. */
export async function fillLog(cluster: KvCluster, clerk: KvClerk): Promise<void> {
  for (let i = 0; i < FILLERS; i++) {
    await cluster.soon(clerk.put(`filler ${i % 3}`, String(i).padEnd(FILLER_CHARS, '.')));
  }
  expectSizes(cluster);
}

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

function valueUnder(key: number): string {
  return known(ODD_TEXTS[(key + 1) % ODD_TEXTS.length], `odd text after ${key}`);
}
