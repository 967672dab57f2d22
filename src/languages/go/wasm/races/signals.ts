/** Calls that the race detector hears of. It finds their arguments on Go's stack. */
export const CALLED = {
  /** The empty function `labsRace(signal, goroutine, address, size, caller)`. */
  signal: 0,
  memmove: 1,
  /** It writes as many bytes at its first argument as the second says. */
  fill: 2,
  typedMove: 3,
  typedClear: 4,
  memequal: 5,
  /** It reads as many bytes at its second argument as the third says. */
  output: 6,
  send: 7,
  /** `Put` of a pool that orders nothing. */
  recycle: 8,
  atomicLoad: 9,
  atomicStore: 10,
  atomicChange: 11,
  poolGet: 12,
  poolPut: 13,
  /** Of a `sync.Map`. */
  mapLoad: 14,
  mapChange: 15,
} as const;

/** An atomic operation has its number of bytes above so many bits of its {@link CALLED}. */
export const CALLED_BITS = 8;

/** The signals of `src/languages/go/guest/node/races.go`, in its order, and those of the patch `races` of Go's library. */
export const SIGNAL = {
  mute: 0,
  unmute: 1,
  beginRpc: 2,
  beginCall: 3,
  toNetwork: 4,
  fromNetwork: 5,
  toTester: 6,
  fromTester: 7,
  request: 8,
  listen: 9,
  beginSampling: 10,

  read: 20,
  write: 21,
  acquire: 22,
  release: 23,
  releaseMerge: 24,
  releaseAcquire: 25,
  lock: 26,
  readLock: 27,
  unlock: 28,
  /** `race.Disable` and `race.Enable`: the parts of a lock order nothing. */
  disable: 29,
  enable: 30,
  start: 31,
  end: 32,
  timer: 33,
  /** The collector frees the unmarked objects of a span. goroutine: its marks, size: of an object, caller: their number. */
  sweep: 34,
  /** Finalizers or cleanups are about to run. They come after all that any goroutine has done. */
  finalize: 35,
  /** Until `leaveContext` the goroutine counts as a new one: cleanups may run at the same time. */
  enterContext: 36,
  leaveContext: 37,
  /** Reads by reflection that gob has left out. address and size: a list of pairs of 32 bits, each an address and a size. */
  readAll: 50,
} as const;

/** Added to a size in the list of `readAll`: the address counts from the slice that the signal has as its goroutine. */
export const IN_SLICE = 2 ** 31;

/** Addresses in the unused first 4 KiB of the memory, at which Go's runtime notes the memory that is its own. */
export const BOUNDS = { constantsEnd: 128, barrierSwitch: 136, barrierStart: 144, barrierEnd: 152 } as const;
