import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { RaftState } from '../../sdk/raft.ts';
import type { ScenarioOptions } from '../../sdk/scenario.ts';
import type { LabEntry } from '../lab-test/lab-entry.ts';
import type { PreparedTest } from '../lab-test/lab-test.ts';
import type { Counts } from '../lab-test/require-minimum.ts';
import type { Cluster } from './cluster.ts';
import type { ServerGroup } from './server-group.ts';

/** What a part of a lab offers to users' scenarios. */
export interface Offer {
  /** The module that its scenarios test. Our own tests of a part may test several. */
  entry: LabEntry;
  /** The options that shape its cluster. */
  options: readonly (keyof ScenarioOptions)[];
  /** @param shape.maxRaftState −1 means no snapshots. */
  build(world: World, shape: { servers: number; isReliable: boolean; maxRaftState: number }): Playground;
}

/** A lab's cluster, ready for a scenario. `src/scenarios/verbs` checks the arguments of its verbs, and judges their waits. */
export interface Playground extends Pick<PreparedTest, 'judge' | 'lag'> {
  cluster: Cluster;
  /** The servers of each group. A single server is a group, too. */
  groups: readonly (readonly SimNode[])[];
  /** The servers that a scenario may crash and pause. */
  crashable?: readonly SimNode[];
  /** The workers that a scenario has started. */
  workers?: readonly SimNode[];
  /** True in a part without persistence, where a crash cannot be undone. */
  isVolatile?: boolean;
  /** Present if the cluster is a single Raft group. */
  group?: ServerGroup;
  store?: Store;
  shards?: Shards;
  verbs?: OwnVerbs;
  before?(): Promise<void>;
  /** Completes the work that a scenario has left. */
  finish?(): Promise<void>;
  /** An operation that every correct solution completes without faults. */
  probe(): Promise<unknown>;
  /** Present for a job on one computer, which has no faults of a network. It names a crash that keeps correct code from finishing. */
  lastingFault?(): string | undefined;
  /** The virtual time that a scenario may take, if that is less than usual. */
  limitMs?: number;
  /** What has happened so far. */
  counts(): Counts;
}

/** Waits for a limited time, and may be called again if that was not enough. */
export type Attempt<Result> = () => Promise<Result>;

/** The members of `src/sdk/scenario.ts` that only some labs have. */
export interface OwnVerbs {
  servers?: readonly SimNode[];
  server?: SimNode;
  coordinator?: SimNode;
  others?(...servers: SimNode[]): SimNode[];
  leader?(): Attempt<SimNode>;
  state?(server: SimNode): Promise<RaftState | undefined>;
  submit?(server: SimNode, command: string): Promise<number | undefined>;
  agree?(command: string, servers?: readonly SimNode[]): Attempt<number>;
  applied?(server: SimNode): string[];
  worker?(): { node: SimNode; mapped: string[]; reduced: string[] };
  crash?(...workers: SimNode[]): void;
}

/** Any cluster of a key/value lab. */
export interface Store {
  readonly history: { readonly completed: number };
  clerk(): { node: SimNode; get(key: string): Promise<unknown> };
  soon<T>(promise: Promise<T>): Promise<T>;
  expectLinearizable(): void;
}

/** The groups of a sharded service, and the client that changes their configuration. At first only the first group has joined. */
export interface Shards {
  groups: ReadonlyMap<number, ServerGroup>;
  controller: ServerGroup | SimNode;
  join(...gids: number[]): Promise<unknown>;
  leave(...gids: number[]): Promise<unknown>;
  ownerOf(key: string): Promise<number | undefined>;
  /** Waits for a limited time for the answer to one of these calls. */
  soon(answer: Promise<unknown>): Promise<unknown>;
  /** True if these calls have a time limit of their own, after which their result is lost. */
  hasOwnLimit?: true;
}

/** What all key/value labs offer. */
export function withStore(store: Store): Pick<Playground, 'store' | 'probe' | 'judge' | 'counts'> {
  return {
    store,
    probe: () => store.soon(store.clerk().get('probe')),
    judge: () => store.expectLinearizable(),
    counts: () => ({ operations: store.history.completed }),
  };
}
