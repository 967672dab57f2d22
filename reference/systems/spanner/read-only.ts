import type { NodeRuntime } from 'labs/runtime';
import { byShard } from '../shared/shard-of.ts';
import { within } from '../shared/within.ts';
import type { SnapshotReadArgs, SnapshotReadReply, Timestamp } from './messages.ts';

/** Time after which another replica is asked, ms. A replica without an answer by then is far behind, or cut off. */
const PATIENCE_MS = 1_000;
const PAUSE_MS = 20;

/**
 * Reads all keys as of one timestamp, each from the nearest replica that has reached it, without locks and leaders.
 *
 * @param groups the replicas of every group, the nearest first.
 * @returns undefined when the timestamp is too long ago.
 */
export async function readAt(
  runtime: Pick<NodeRuntime, 'rpc'>,
  groups: readonly (readonly number[])[],
  { keys, ts }: { keys: readonly string[]; ts: Timestamp },
): Promise<Map<string, string | null> | undefined> {
  const values = new Map<string, string | null>();
  const complete = await Promise.all(
    [...byShard(keys, groups.length)].map(async ([group, wanted]) => {
      const reply = await readFrom(runtime, groups[group] as readonly number[], { keys: wanted, ts });
      for (const [i, key] of wanted.entries()) values.set(key, reply?.[i] ?? null);
      return reply !== null;
    }),
  );
  return complete.includes(false) ? undefined : values;
}

async function readFrom(
  runtime: Pick<NodeRuntime, 'rpc'>,
  replicas: readonly number[],
  args: SnapshotReadArgs,
): Promise<SnapshotReadReply> {
  for (;;) {
    for (const replica of replicas) {
      const reply = await within(PATIENCE_MS, runtime.rpc(replica, 'SnapshotRead', args));
      if (reply !== undefined) return reply;
    }
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  }
}
