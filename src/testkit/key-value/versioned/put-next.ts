import type { PutAnswer } from 'porcupine-ts';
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
