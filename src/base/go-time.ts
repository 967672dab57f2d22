/** Virtual time zero as a wall-clock time: the first day of the course, 2022-01-11T00:00:00Z. */
export const EPOCH_S = 1_641_859_200;
/** Go counts its seconds from the year 1. */
const UNIX_EPOCH_S = 62_135_596_800;

/** A `time.Time`, given by its wall clock, as a time since the start of the run. It may serve as an id, so it is not rounded. */
export function showWallTime(seconds: bigint, ns: bigint): string {
  if (seconds === 0n && ns === 0n) return 'zero time';
  return `at ${Number((seconds - BigInt(UNIX_EPOCH_S + EPOCH_S)) * 1_000_000_000n + ns) / 1e6} ms`;
}
