import { channel } from 'node:diagnostics_channel';

/** A piece of a command's work that occupies one job. */
export type Piece =
  | { kind: 'build' | 'worker'; isOriginal: boolean }
  | { kind: 'run'; isOriginal: boolean; test: string; seed: number; share: number | undefined };

/** The benchmark `cores` subscribes to it. */
const WORK = channel('labs:work');

/** Does a piece of work, and publishes its times and its result. */
export async function timedWork<Result>(piece: Piece, work: () => Promise<Result>): Promise<Result> {
  const startMs = performance.now();
  const result = await work();
  if (WORK.hasSubscribers) WORK.publish({ ...piece, startMs, endMs: performance.now(), result });
  return result;
}
