import type { ServerGroup } from '../servers/server-group.ts';

/**
 * Tells clients when to work. A burst is a number of operations that clients may begin, all at the same time and as fast
 * as they can. Then they rest until the next burst. So operations overlap, and the cost of a test is bounded.
 */
export class Burst {
  #left = 0;
  #isOver = false;
  readonly #waiting: ((mayWork: boolean) => void)[] = [];

  /** Resolves to true when the caller may begin an operation, and to false when the work is over. */
  turn(): Promise<boolean> {
    if (this.#isOver) return Promise.resolve(false);
    if (this.#left > 0) {
      this.#left--;
      return Promise.resolve(true);
    }
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
    });
  }

  /** Lets clients begin that many operations. Operations that are left of the last burst are void. */
  start(operations: number): void {
    this.#left = operations;
    while (this.#left > 0 && this.#waiting.length > 0) {
      this.#left--;
      this.#waiting.shift()?.(true);
    }
  }

  end(): void {
    this.#isOver = true;
    for (const resolve of this.#waiting.splice(0)) resolve(false);
  }
}

/** Operations that clients begin together, again and again. */
export interface BurstSize {
  operations: number;
  everyMs: number;
}

export interface Busy {
  burst: Burst;
  size?: BurstSize;
  forMs: number;
  /** Something that happens to the servers during about every second burst, while its operations are under way. */
  disturb?: () => void | Promise<void>;
  /** Absent: the work goes on until the time is over. */
  isOver?: () => boolean;
}

/** The servers are disturbed at most this long after a burst began. */
const UNDER_WAY_MS = 20;
/** Time between two disturbances: a correct group gets over a change of the network within it. */
const CALM_MS = 1_000;

/** Starts one burst after the other. */
export async function keepBusy(cluster: ServerGroup, busy: Busy): Promise<void> {
  const { random, world } = cluster;
  const { burst, size = { operations: 10, everyMs: 250 }, forMs, disturb, isOver = () => false } = busy;
  const endMs = world.nowMs + forMs;
  let nextFaultMs = world.nowMs;
  while (world.nowMs < endMs && !isOver()) {
    burst.start(size.operations);
    if (disturb !== undefined && world.nowMs >= nextFaultMs) {
      await cluster.sleep(random.between(0, UNDER_WAY_MS));
      await disturb();
      nextFaultMs = world.nowMs + CALM_MS + random.int(0, 199);
    }
    await cluster.sleep(random.between(0.5, 1.5) * size.everyMs);
  }
}

/** Splits the servers into two parts of any size. */
export function splitAtRandom(cluster: ServerGroup): void {
  const { random, servers } = cluster;
  const shuffled = random.shuffle(servers);
  const size = random.int(1, servers.length - 1);
  cluster.partition(shuffled.slice(0, size), shuffled.slice(size));
}
