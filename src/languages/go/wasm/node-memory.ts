const MB = 1024 * 1024;

/** Memory that a node in Go can count on. Hardly any node needs more. */
export const NODE_BYTES = 64 * MB;

/**
 * Memory of all Go nodes of a test together, for which a sandbox has room. The largest lab test has up to 21 groups of three
 * servers, and clerks, which need little.
 */
export const GO_NODES_BYTES = 64 * NODE_BYTES;

/** Memory of the instances that a process keeps for later nodes. Most runs need less. */
export const SPARE_BYTES = 256 * MB;

/**
 * The sizes through which the memory of an instance grows. They are few, because growing makes a new buffer each time,
 * which V8 counts as that much garbage.
 */
export const MEMORY_SIZES = [8 * MB, 16 * MB, 24 * MB, 40 * MB, 48 * MB, NODE_BYTES] as const;

/** Memory beyond these sizes grows in such steps. Go's own are so small that V8 would collect garbage all the time. */
const LARGE_STEP_BYTES = 32 * MB;

/** The size to which a memory grows that needs so many bytes. */
export function memorySizeFor(bytes: number): number {
  return MEMORY_SIZES.find((size) => size >= bytes) ?? Math.ceil(bytes / LARGE_STEP_BYTES) * LARGE_STEP_BYTES;
}
