/** Virtual time zero as a wall-clock time: the first day of the course, 2022-01-11T00:00:00Z. */
export const EPOCH_S = 1_641_859_200;
/** Go counts its seconds from the year 1. */
const UNIX_EPOCH_S = 62_135_596_800;

/** A `time.Time`, given by its wall clock, as a time since the start of the run. */
export function showWallTime(seconds: bigint, ns: bigint): string {
  if (seconds === 0n && ns === 0n) return 'zero time';
  return `at ${showNs((seconds - BigInt(UNIX_EPOCH_S + EPOCH_S)) * 1_000_000_000n + ns)}`;
}

export function showNs(ns: bigint): string {
  return `${Math.round(Number(ns) / 1_000) / 1_000} ms`;
}
