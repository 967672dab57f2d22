/** A goroutine that has no lock waits before a statement, as if the scheduler had preempted it there. */
export interface Hold {
  /** The statement, as `raft/raft.go:87` from the folder of the packages. `src/languages/go/guest/prepare/holds.go` says which ones can be named. */
  at: string;
  /** The duration. With 0 the goroutine waits until all other goroutines of its node wait. */
  ms: number;
  /** Does the next request, reply or call at the node end the hold earlier? */
  untilMessage?: boolean;
  /** Node id. Absent: every node. */
  node?: number;
  /** Absent: every incarnation. */
  incarnation?: number;
  /**
   * The first goroutine that comes to the statement at this time or later is held, by the node's clock. Absent: every
   * goroutine, as long as the node is held for at most a third of the time.
   */
  fromMs?: number;
  /** This many goroutines pass before, within that millisecond. */
  skip?: number;
}

/** A hold that has happened in a run, on either machine. */
export interface Pause {
  hold: Hold;
  atMs: number;
  goroutine: number;
  /** The function that contains the statement. */
  inside?: string;
  /** The goroutine's last statement before, of those at which it could have been held; empty: it has just started. */
  after: string;
}

/** A hold that has happened in a node. */
export interface TakenHold extends Pause {
  /** The same hold in another run. */
  hold: Hold & { node: number };
  event: number;
}

/**
 * The holds of one incarnation of a node: drawn from a seed, or listed. With `onlyOvertakes`, each drawn hold
 * lasts 0 ms, and lets a goroutine go first that the held one has just woken.
 */
export type HoldPlan = { seed: string; onlyOvertakes?: true } | { list: readonly Hold[] };

/** The level of the notes that tell of a hold. */
export const HOLD_LEVEL = 'hold';
