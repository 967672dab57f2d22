import { KvHistory } from '../../checker/kv-history.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { ClerkOptions } from '../../sdk/programs/clerk.ts';
import type { KVServerOptions } from '../../sdk/programs/kvserver.ts';
import { progress } from '../contract/replicated.ts';
import { observingBeyondCourse } from '../lab-test/checks.ts';
import { AnswerLog } from '../servers/answer-log.ts';
import { idsOf } from '../servers/cluster.ts';
import { CommitCheck } from '../servers/commit-check.ts';
import { ServerGroup } from '../servers/server-group.ts';
import { expectSoon } from './expect-soon.ts';
import type { Reader } from './read-without-minorities.ts';
import type { ServiceRecords } from './recorded-clerk.ts';

export interface ServiceGroupOptions {
  servers: number;
  isReliable: boolean;
  /** −1 means no snapshots. */
  maxRaftState: number;
  /** Lower limits of single servers, by their number. */
  lowerLimits?: readonly number[];
}

/** A correct group gets over a change of the network in this time (Go: `electionTimeout`). */
export const ELECTION_MS = 1_000;

export type AnyGroup = ServiceGroup<Reader, { op: string; key: string }, unknown>;

/** A group of servers of a key/value service and their clerks, whichever operations these have. */
export abstract class ServiceGroup<
  Clerk extends Reader,
  Input extends { op: string; key: string },
  Output,
> extends ServerGroup {
  readonly history = new KvHistory<Input, Output>();
  readonly maxRaftState: number;
  readonly clerks: Clerk[] = [];
  readonly #commits: CommitCheck;
  readonly #answers: AnswerLog;

  constructor(world: World, options: ServiceGroupOptions) {
    super(world, addServers(world, options));
    const { isReliable, maxRaftState } = options;
    this.maxRaftState = maxRaftState;
    this.#commits = observingBeyondCourse(world, 'further check', new CommitCheck(world, [this.log]));
    this.#answers = new AnswerLog(world, [this.log]);
    for (const observer of [this.#commits, this.#answers]) world.observers.add(observer);
    world.network.isReliable = isReliable;
  }

  protected abstract makeClerk(node: SimNode, records: ServiceRecords<Input, Output>): Clerk;

  /** Writes a key that nobody has written before, with one operation. */
  abstract create(clerk: Clerk, key: string, value: string): Promise<unknown>;

  /** Writes a text under a key that others may write too. The history shows what came of it. */
  abstract update(clerk: Clerk, key: string, text: string): Promise<unknown>;

  /** @throws PropertyViolated when the history so far is not linearizable. */
  abstract expectLinearizable(): void;

  /** A clerk that knows all servers, in random order, but reaches only the given ones (Go: `makeClient(to)`). */
  clerk(reachable: readonly SimNode[] = this.servers): Clerk {
    const node = this.world.addNode({
      name: `clerk ${this.clerks.length}`,
      program: 'clerk',
      isClient: true,
      options: { servers: idsOf(this.random.shuffle(this.servers)) } satisfies ClerkOptions,
    });
    this.world.boot(node);
    const records = { history: this.history, commits: this.#commits, answers: this.#answers };
    const clerk = this.makeClerk(node, records);
    this.clerks.push(clerk);
    if (reachable !== this.servers) this.limit(clerk, reachable);
    return clerk;
  }

  /** Waits for something that clients do and nothing hinders. @throws PropertyViolated when it takes too long. */
  soon<T>(promise: Promise<T>, withinMs?: number): Promise<T> {
    const { world, history } = this;
    return expectSoon(promise, { world, history, answers: this.#answers, property: progress, withinMs });
  }
}

function addServers(world: World, { servers: count, maxRaftState, lowerLimits }: ServiceGroupOptions): SimNode[] {
  const servers = Array.from({ length: count }, (_, me) => me);
  return servers.map((me) => {
    const options: KVServerOptions = { servers, me, maxRaftState: lowerLimits?.[me] ?? maxRaftState };
    return world.addNode({ name: `server ${me}`, program: 'kvserver', options });
  });
}
