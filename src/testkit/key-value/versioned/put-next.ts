import type { PutAnswer } from 'porcupine-ts';
import type { Cluster } from '../../servers/cluster.ts';
import type { VersionedClerk } from './versioned-clerk.ts';

/** The answers that a client got to its puts, counted. */
export type AnswerCounts = Record<PutAnswer, number>;

export function noAnswers(): AnswerCounts {
  return { OK: 0, ErrNoKey: 0, ErrVersion: 0, ErrMaybe: 0 };
}

/**
 * One put of a client that competes with others: it replaces what it has seen last, and looks again after a refusal
 * (Go: `OneClientPut`).
 *
 * @param version the version that the client has seen last.
 * @param counts counts the answer, too.
 * @returns the version that it knows now.
 */
export async function putNext(
  clerk: VersionedClerk,
  { key, value, version }: { key: string; value: string; version: number },
  counts?: AnswerCounts,
): Promise<number> {
  const answer = await clerk.put(key, value, version);
  if (counts !== undefined) counts[answer]++;
  return answer === 'OK' ? version + 1 : (await clerk.get(key)).version;
}

/** Between two operations of a client. */
const PAUSE_MS = [0, 200] as const;

/** Every client puts one value after the other, each over the version that it has seen last, until the work is over. */
export async function workUntil(
  { world }: Cluster,
  clerks: readonly VersionedClerk[],
  { keys, isOver }: { keys: readonly string[]; isOver(): boolean },
): Promise<void> {
  const clients = clerks.map(async (clerk) => {
    const random = world.stream(clerk.node.spec.name);
    const versions = new Map<string, number>();
    for (let n = 0; !isOver(); n++) {
      const key = random.pick(keys);
      const version = versions.get(key) ?? 0;
      versions.set(key, await putNext(clerk, { key, value: `${clerk.node.spec.name} ${n}`, version }));
      await world.sleep(random.between(...PAUSE_MS));
    }
  });
  await Promise.all(clients);
}
