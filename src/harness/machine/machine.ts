/**
 * The costs of a node's hardware in virtual time. Comparisons of systems use them; in the labs a step takes no time.
 *
 * Times are in ms, sizes in bytes of the protocol's texts, rates in bytes per ms.
 */
export interface Machine {
  /** The cost of every step: receiving a message, running the handler, sending messages. */
  cpuMsPerStep: number;
  /** The additional cost of every byte that the step takes in or puts out. */
  cpuMsPerByte: number;
  /** The time of a synchronous write to durable storage, without the time of its bytes. */
  writeMs: number;
  writeBytesPerMs: number;
  /** The speed of the network card. */
  sendBytesPerMs: number;
}

/** Durable storage, as lecture 14 gives it: a hard disk 10 ms, an SSD 100 µs, RAM behind a battery 200 ns. */
export const STORAGE = {
  hardDisk: { writeMs: 10, writeBytesPerMs: 150_000 },
  ssd: { writeMs: 0.1, writeBytesPerMs: 1_000_000 },
  nvram: { writeMs: 0.0002, writeBytesPerMs: 10_000_000 },
} as const;

/** 10 Gbit/s, as in the lecture's data centres. */
const TEN_GBIT_BYTES_PER_MS = 1_250_000;

/** A server as most systems use it. Lecture 14: RPCs over TCP cost so much that a few 100,000 per second are hard to reach. */
export const SERVER: Machine = {
  cpuMsPerStep: 0.004,
  cpuMsPerByte: 2e-6,
  ...STORAGE.ssd,
  sendBytesPerMs: TEN_GBIT_BYTES_PER_MS,
};

/** A server of FaRM: with kernel bypass a message costs under a microsecond. All memory is behind a battery; 56 Gbit/s InfiniBand. */
export const RDMA_SERVER: Machine = {
  cpuMsPerStep: 0.0005,
  cpuMsPerByte: 2e-7,
  ...STORAGE.nvram,
  sendBytesPerMs: 5.6 * TEN_GBIT_BYTES_PER_MS,
};
