import { type Clock, join } from './clock.ts';

/**
 * A server starts a goroutine for every message, so slots of clocks are used again: the one that has been free longest,
 * once there are so many. The new goroutine then seems to come after the old one, which can hide a race but not make one up.
 */
const SLOTS = 128;

/** The starter of a goroutine, unless it is a `go` statement: then the statement's address in the code stands here. */
export const ORIGIN = { tester: 0, rpc: 1, timer: 2 } as const;

/** A goroutine is described with so many of its locks. */
const LOCKS_MAX = 8;

export class Goroutine {
  readonly clock: Clock;
  readonly origin: number;
  /** It gets these two with its first access to memory. */
  slot = -1;
  number = 0;
  /** Above 0: it orders nothing. */
  disabled = 0;
  /** Neither do its accesses count. */
  isMuted = false;
  /** It calls `GetState` after every step, as no tester does: with a lock, it leaves no trace for other goroutines. */
  isSampler = false;
  /** The address in the code at which it has taken its latest lock, negative for `RLock`; 0: it holds none. */
  lockedAt = 0;
  /** The goroutine that goes on at the same address when this one has ended. */
  outer: Goroutine | undefined;
  /** Address and {@link lockedAt} of each lock that it holds. */
  readonly #locks: number[] = [];
  #lockedReads = 0;

  constructor(origin: number, clock: Clock) {
    this.origin = origin;
    this.clock = clock;
  }

  /** Its accesses from now on are no part of what it has released. */
  tick(): void {
    if (this.slot >= 0) this.clock[this.slot]!++;
  }

  lock(address: number, lockedAt: number): void {
    // A writer of an RWMutex is first announced as a reader.
    this.unlock(address);
    if (this.#locks.length < 2 * LOCKS_MAX) this.#locks.push(address, lockedAt);
    this.lockedAt = lockedAt;
    this.#lockedReads = 0;
  }

  /** Returns the number of these calls since it has taken its lock; 0 without a lock. */
  countRead(): number {
    return this.lockedAt === 0 ? 0 : ++this.#lockedReads;
  }

  unlock(address: number): void {
    const locks = this.#locks;
    let at = locks.length - 2;
    while (at >= 0 && locks[at] !== address) at -= 2;
    if (at < 0) return;
    for (; at < locks.length - 2; at++) locks[at] = locks[at + 2]!;
    locks.pop();
    locks.pop();
    this.lockedAt = locks.length === 0 ? 0 : locks[locks.length - 1]!;
  }
}

/** The goroutines of a program, by the addresses at which Go's runtime keeps them. */
export class Goroutines {
  /** Number of a goroutine → its origin. */
  readonly origins: number[] = [ORIGIN.tester];
  readonly #byAddress = new Map<number, Goroutine>();
  #lastAddress = -1;
  #last = new Goroutine(ORIGIN.tester, []);
  /** Slot → the time at which its last goroutine has ended. */
  readonly #ends: number[] = [];
  readonly #free: number[] = [];

  /** One that was started before the program was copied comes after nothing: nothing is known of that time. */
  at(address: number): Goroutine {
    if (address !== this.#lastAddress) {
      this.#last = this.#byAddress.get(address) ?? this.begin(address, ORIGIN.tester, []);
      this.#lastAddress = address;
    }
    return this.#last;
  }

  begin(address: number, origin: number, clock: Clock): Goroutine {
    this.end(address);
    const goroutine = new Goroutine(origin, clock);
    this.#byAddress.set(address, goroutine);
    return goroutine;
  }

  end(address: number): void {
    const goroutine = this.#byAddress.get(address);
    if (address === this.#lastAddress) this.#lastAddress = -1;
    if (goroutine === undefined || goroutine.slot < 0) return;
    this.#ends[goroutine.slot] = goroutine.clock[goroutine.slot]!;
    this.#free.push(goroutine.slot);
    goroutine.slot = -1;
  }

  /** Lets a new goroutine, started by the one at an address, take its place until {@link leaveContext}. */
  enterContext(address: number): void {
    const outer = this.at(address);
    const inner = new Goroutine(outer.origin, outer.clock.slice());
    inner.outer = outer;
    outer.tick();
    this.#byAddress.set(address, inner);
    this.#lastAddress = -1;
  }

  leaveContext(address: number): void {
    const { outer } = this.at(address);
    if (outer === undefined) return;
    this.end(address);
    this.#byAddress.set(address, outer);
  }

  /** Lets a goroutine come after all accesses so far. */
  joinAll({ clock }: Goroutine): void {
    const latest = this.#ends.slice();
    for (const other of this.#byAddress.values()) {
      if (other.slot >= 0) latest[other.slot] = other.clock[other.slot]!;
      other.tick();
    }
    join(clock, latest);
  }

  giveSlot(goroutine: Goroutine): void {
    const slot = (this.#ends.length < SLOTS ? undefined : this.#free.shift()) ?? this.#ends.push(0) - 1;
    while (goroutine.clock.length <= slot) goroutine.clock.push(0);
    goroutine.clock[slot] = this.#ends[slot]! + 1;
    goroutine.slot = slot;
    goroutine.number = this.origins.push(goroutine.origin) - 1;
  }
}
