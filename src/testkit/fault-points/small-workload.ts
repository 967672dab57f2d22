import type { RandomStream } from '../../base/random.ts';
import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { PreparedTest } from '../lab-test/lab-test.ts';
import { within } from '../lab-test/within.ts';
import { Draws } from '../search/draws.ts';
import { Calls } from '../search/services/calls.ts';
import { excuseWaiting } from '../servers/await-answer.ts';
import type { Cluster } from '../servers/cluster.ts';
import type { ServerGroup } from '../servers/server-group.ts';

/** A moment that the student's code offers for a fault: it sends an RPC, uses a file, or gets a call. */
export interface Point {
  node: SimNode;
  /** The RPC's method, or the operation. */
  name: string;
  /** The server that is asked, if any. */
  server?: SimNode;
  /** The Raft group which that server leads. */
  group?: ServerGroup | undefined;
}

/** Something that may happen while a fault lasts. */
export interface DrawnEvent {
  /** A clause for the student: `the servers restart`. */
  what: string;
  /** Below 1 for an event that is costly, or can hide what the others have done. */
  chance?: number;
  /** True if it must not meet another fault of the servers, since no majority might be left. */
  disturbsServers?: true;
  /** For a rival's change: it is made so many times in a row, and a run draws one of these numbers. */
  times?: readonly number[];
  isPossible?(): boolean;
  /** @returns false if the fault is in its way, so that it is not worth repeating. */
  happen(): Promise<unknown>;
}

/** A few operations in a new world. */
export interface SmallWorkload {
  cluster: Cluster;
  observed: Pick<PreparedTest, 'judge' | 'lag' | 'stats'>;
  /** The Raft groups that faults may disturb. */
  groups(): readonly ServerGroup[];
  /** In the order in which they happen. A run has some of them. */
  events: readonly DrawnEvent[];
  /** Runs without faults. */
  setUp(): Promise<unknown>;
  /** Makes the operations, and reports their points. */
  act(reach: (point: Point) => void): Promise<unknown>;
  /** Runs when the fault is over: ends whatever else makes calls wait. */
  settle?(): Promise<unknown>;
  /** Waits for calls that nothing hinders any more. @throws PropertyViolated when they take too long. */
  soon(calls: Promise<unknown>): Promise<unknown>;
  /** Reads the state, and shows that work can go on. @throws PropertyViolated when something is wrong. */
  readBack(): Promise<unknown>;
}

/**
 * Reports some RPCs as points. A request to a follower is none, and neither is the retry of a request. So the points have much the
 * same numbers whoever leads, and however often the code polls.
 */
export function watchRpcs(
  { cluster, groups }: Pick<SmallWorkload, 'cluster' | 'groups'>,
  isWatched: (rpc: Rpc) => boolean,
  reach: (point: Point) => void,
): void {
  const latest = new Map<SimNode, Rpc>();
  cluster.world.observers.add({
    beforeSend(rpc) {
      if (!isWatched(rpc)) return;
      const { from: node, to: server, method, args } = rpc;
      const group = groups().find(({ servers }) => servers.includes(server));
      if (group?.watch.roleOf(server)?.isLeader === false) return;
      if (latest.get(node)?.method === method && latest.get(node)?.args === args) return;
      latest.set(node, rpc);
      reach({ node, name: method, server, group });
    },
  });
}

/** A call that takes longer is taken to wait for the fault's end. */
const ATTEMPT = { ms: 1_500, events: 250 };
/** A client that never sleeps is correct, so events bound an outage, too. */
const OUTAGE = { ms: 150_000, events: 4_000 };
const POLL_MS = 50;
/** After an outage, a client is taken to back off until it has sent so many requests, or for so many times the outage. */
const BACKING_OFF = { requests: 20, factor: 16, pollMs: 5_000 };

/** What the workload, the fault and the drawn events of one short run share. */
export class PointRun {
  readonly world: World;
  readonly draws: Draws;
  readonly random: RandomStream;
  /** All of them must return once the fault is over. */
  readonly calls: Calls = new Calls();
  /** What has happened, in clauses. */
  readonly story: string[] = [];
  onStory: (() => void) | undefined;

  readonly #eventShare: number;

  /** @param eventShare scales the chance of each drawn event. */
  constructor(world: World, eventShare: number) {
    this.#eventShare = eventShare;
    this.world = world;
    this.draws = new Draws(world);
    this.random = this.draws.random;
  }

  tell(clause: string): void {
    this.story.push(clause);
    this.onStory?.();
  }

  /** Lets some of the events happen. An only one always does. */
  async meanwhile({ events }: Pick<SmallWorkload, 'events'>, { sparesServers = false } = {}): Promise<void> {
    const share = events.length === 1 ? 1 : this.#eventShare;
    for (const { what, chance = 1, disturbsServers, times, isPossible, happen } of events) {
      if (!this.random.chance(chance * share) || (sparesServers && disturbsServers) || isPossible?.() === false)
        continue;
      this.tell(what);
      let result = await happen();
      const most = times ? this.random.pick(times) : 1;
      for (let count = 2; count <= most && result !== false && isPossible?.() !== false; count++) {
        this.story.pop();
        this.tell(`${what} (${count} times)`);
        result = await happen();
      }
    }
  }

  /** Waits for a call, but only briefly, since the fault may be in its way. @returns true if it has returned. */
  attempt(call: Promise<unknown>): Promise<boolean> {
    this.calls.add(call);
    return this.#wait(ATTEMPT, call);
  }

  /** Lets minutes pass while a node waits. */
  async outage(waiting: SimNode): Promise<void> {
    const sinceMs = this.world.nowMs;
    await this.#wait(OUTAGE, new Promise(() => {}));
    const lastedMs = this.world.nowMs - sinceMs;
    this.tell(`that ends after ${Math.round(lastedMs / 1000)} s`);
    void this.#excuseBackingOff(waiting, BACKING_OFF.factor * lastedMs);
  }

  /** Waits for all calls so far, and reads the state. */
  async finish(workload: SmallWorkload): Promise<void> {
    await workload.settle?.();
    await workload.soon(this.calls.returned());
    await workload.readBack();
    workload.observed.judge?.();
  }

  /** A client that doubles its pauses sleeps for as long as the outage has lasted, and then may ask a follower first. */
  async #excuseBackingOff(client: SimNode, mostMs: number): Promise<void> {
    const { world } = this;
    const endMs = world.nowMs + mostMs;
    let requests = 0;
    world.observers.add({ onSend: ({ from }) => void (from === client && requests++) });
    const isWaiting = () => world.pendingCalls.some(({ node }) => node === client);
    while (isWaiting() && requests < BACKING_OFF.requests && world.nowMs < endMs) {
      excuseWaiting(world, BACKING_OFF.pollMs);
      await world.sleep(BACKING_OFF.pollMs);
    }
  }

  async #wait({ ms, events }: typeof ATTEMPT, call: Promise<unknown>): Promise<boolean> {
    const { world } = this;
    const [endMs, lastEvent] = [world.nowMs + ms, world.event + events];
    const returned = call.then(() => true);
    do {
      excuseWaiting(world, POLL_MS);
      if (await within(world, POLL_MS, returned)) return true;
    } while (world.nowMs < endMs && world.event < lastEvent);
    return false;
  }
}

export interface PointFault<Workload extends SmallWorkload = SmallWorkload> {
  /** A clause for the student: `the reply is lost`. */
  what: string;
  /** Absent: at every point. */
  fits?(point: Point, world: World): boolean;
  /** Runs after the workload's `setUp`. The fault then strikes at the first point that fits. @returns what repairs it. */
  prepare?(workload: Workload, run: PointRun): Promise<() => Promise<unknown>>;
  /** Resolves when the fault is over. Whatever it does before its first `await` precedes the point's RPC or operation. */
  strike(point: Point, workload: Workload, run: PointRun): Promise<unknown>;
}
