import { isUsualRate } from '../../../testkit/lab-test/conditions.ts';
import type { SimNode } from '../../../testkit/verbs.ts';
import type { RaftCluster } from '../cluster.ts';

/** So many timeouts show whether they are all the same. */
const TIMEOUTS = 3;
const TIMEOUT_MS_MAX = 3_000;
const SAME_MS = 0.5;
/** The rest of the test's time is for its elections. */
const RESTARTS_UNTIL_MS = 60_000;

/**
 * Sets the clocks of isolated servers so that their election timeouts expire together, unless these are randomized.
 *
 * @returns the common timeout, which is that of the first server; undefined if that one varies.
 */
export async function alignTimeouts(cluster: RaftCluster): Promise<number | undefined> {
  const timeoutsMs = await Promise.all(cluster.servers.map((server) => constantTimeoutMs(cluster, server)));
  const [commonMs] = timeoutsMs;
  if (commonMs === undefined) return undefined;
  const nearestMs = await Promise.all(
    cluster.servers.map((server, position) => restartUntilNear(cluster, server, timeoutsMs[position], commonMs)),
  );
  for (const [position, server] of cluster.servers.entries()) {
    const timeoutMs = nearestMs[position];
    if (timeoutMs !== undefined) cluster.setClock(server, timeoutMs / commonMs);
  }
  return commonMs;
}

/**
 * Restarts a server until it draws a timeout near the common one, as it could by chance. Ordinary clock drift then makes the
 * two timeouts equal. A larger difference would need a clock of unusual speed, and a failure with such a clock is only a warning.
 * The restarts end early if they never change the timeout, for example because it depends only on the server's number.
 *
 * @returns the server's timeout in the end.
 */
async function restartUntilNear(
  cluster: RaftCluster,
  server: SimNode,
  firstMs: number | undefined,
  commonMs: number,
): Promise<number | undefined> {
  const seenMs: number[] = [];
  let timeoutMs = firstMs;
  while (timeoutMs !== undefined && !isUsualRate(timeoutMs / commonMs) && cluster.world.nowMs < RESTARTS_UNTIL_MS) {
    seenMs.push(timeoutMs);
    if (seenMs.length === TIMEOUTS && areSame(seenMs)) break;
    // Reading a saved state belongs to a later part.
    cluster.faults.inject({ kind: 'restart', node: server.id, erasesDisk: true });
    timeoutMs = await constantTimeoutMs(cluster, server);
  }
  return timeoutMs;
}

/** The election timeout of a server that reaches nobody; undefined when its timeouts differ, or when it never stands. */
async function constantTimeoutMs({ watch, world }: RaftCluster, server: SimNode): Promise<number | undefined> {
  const stoodAtMs: number[] = [];
  while (stoodAtMs.length <= TIMEOUTS) {
    const term = watch.termOf(server);
    if (!(await watch.until(() => watch.termOf(server) > term, TIMEOUT_MS_MAX))) return undefined;
    stoodAtMs.push(world.nowMs);
  }
  const timeoutsMs = stoodAtMs.slice(1).map((atMs, i) => atMs - (stoodAtMs[i] ?? 0));
  return areSame(timeoutsMs) ? timeoutsMs[0] : undefined;
}

function areSame(timeoutsMs: readonly number[]): boolean {
  return Math.max(...timeoutsMs) - Math.min(...timeoutsMs) < SAME_MS;
}
