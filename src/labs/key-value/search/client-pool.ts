import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { Draws } from '../../search/draws.ts';
import type { Cluster } from '../../servers/cluster.ts';
import { Calls } from './calls.ts';

/** The operations of a lab's clients. */
export interface Workload<Client> {
  newClient(): Client;
  /** Makes a random operation. @returns a read that would show its effect, if it has one. */
  operate(client: Client): Promise<Operation<Client> | undefined>;
}

type Operation<Client> = (client: Client) => Promise<unknown>;

export interface PoolOptions {
  /** The most clients that work at the same time. */
  size: number;
  servers: readonly SimNode[];
  /** Tells whether a server believes that it may serve clients. */
  serves(server: SimNode): boolean;
}

/** The nemesis disturbs only clients that exist. The others boot when they are needed. */
const FIRST_CLIENTS = 4;
/** Each new client costs a boot. */
const CLIENTS_MAX = 48;

/**
 * The clients of a run of the search. The seed draws the size of their bursts, whether a read follows a write at once,
 * whether a client reaches only one server, and whether it is disconnected between its request and the reply.
 */
export class ClientPool<Client extends { readonly node: SimNode }> {
  readonly calls = new Calls();
  readonly nodes: SimNode[] = [];
  readonly #cluster: Cluster;
  readonly #workload: Workload<Client>;
  readonly #options: PoolOptions;
  readonly #draws: Draws;
  readonly #shares: Record<'busy' | 'readBack' | 'pinned' | 'disconnected' | 'replaced', number>;
  /** The most operations that a client makes in a row. */
  readonly #streak: number;
  readonly #idle: Client[] = [];
  /** Clients that are disconnected as soon as their request reaches a server that serves. */
  readonly #leaving = new Set<SimNode>();
  /** The ends of the cuts that last. */
  readonly #cuts = new Set<() => void>();
  #isResting = false;

  constructor(cluster: Cluster, workload: Workload<Client>, options: PoolOptions) {
    this.#cluster = cluster;
    this.#workload = workload;
    this.#options = options;
    this.#draws = new Draws(cluster.world, 'clients');
    const { random } = this.#draws;
    this.#shares = {
      busy: random.pick([0.3, 0.7, 1, 1]),
      readBack: random.pick([0, 0.5, 1]),
      pinned: options.servers.length > 1 ? random.pick([0, 0.2, 0.6]) : 0,
      disconnected: random.pick([0, 0.1, 0.3]),
      replaced: random.pick([0, 0, 0, 0.3]),
    };
    this.#streak = this.#draws.quantity('operations', [1, options.servers.length > 1 ? 6 : 12]);
    while (this.nodes.length < Math.min(options.size, FIRST_CLIENTS)) this.#idle.push(this.#newClient());
    cluster.world.observers.add({ onArrival: (rpc) => this.#onArrival(rpc) });
  }

  /** Lets some clients begin their operations at the same moment, or none. */
  burst(): void {
    const { random } = this.#draws;
    this.#isResting = false;
    if (!random.chance(this.#shares.busy)) return;
    for (let left = random.int(1, this.#options.size); left > 0 && this.calls.open < this.#options.size; left--) {
      this.#start((client) => this.#work(client));
    }
  }

  /** Begins no more operations, and reconnects all clients. */
  rest(): void {
    this.#isResting = true;
    this.#leaving.clear();
    for (const end of this.#cuts) end();
    this.#cuts.clear();
  }

  /** Lends a client that has no operation in progress. It may remember a former leader. */
  async with<T>(use: (client: Client) => Promise<T>): Promise<T> {
    const { random } = this.#draws;
    const [idle] = this.#idle.length === 0 ? [] : this.#idle.splice(random.int(0, this.#idle.length - 1), 1);
    const client = idle ?? this.#newClient();
    const result = await use(client);
    if (this.nodes.length >= CLIENTS_MAX || !random.chance(this.#shares.replaced)) this.#idle.push(client);
    return result;
  }

  #newClient(): Client {
    const client = this.#workload.newClient();
    this.nodes.push(client.node);
    return client;
  }

  #start(use: Operation<Client>): void {
    this.calls.add(this.with(use));
  }

  async #work(client: Client): Promise<void> {
    const { random } = this.#draws;
    for (let left = random.int(1, this.#streak); left > 0 && !this.#isResting; left--) {
      if (random.chance(this.#shares.disconnected)) this.#leaving.add(client.node);
      const readBack = await this.#maybePinned(client, () => this.#workload.operate(client));
      this.#leaving.delete(client.node);
      if (readBack === undefined || this.#isResting || this.calls.open > this.#options.size + 1) continue;
      if (random.chance(this.#shares.readBack)) this.#start((other) => this.#maybePinned(other, () => readBack(other)));
    }
  }

  /** In some operations a client first reaches only one server: mostly one that believes that it leads, rightly or not. */
  async #maybePinned<T>({ node }: Client, operate: () => Promise<T>): Promise<T> {
    const { random } = this.#draws;
    const { servers, serves } = this.#options;
    const serving = servers.filter(serves);
    const isContested = serving.length > 1 && this.#shares.pinned > 0;
    if (!random.chance(isContested ? 0.7 : this.#shares.pinned / 2)) return operate();
    const only = random.pick(serving.length > 0 && random.chance(0.85) ? serving : servers);
    const others = servers.filter((server) => server !== only);
    const end = this.#cutFor(random.between(200, 1_500), [node], others);
    const result = await operate();
    end();
    return result;
  }

  #onArrival({ from, to }: Rpc): void {
    if (!this.#leaving.has(from) || !this.#options.serves(to)) return;
    this.#leaving.delete(from);
    const { servers } = this.#options;
    const { random } = this.#draws;
    const ms = random.float() * random.pick([20, 200, 1_000, servers.length > 1 ? 60_000 : 200]);
    this.#cutFor(ms, servers, [from]);
    this.#cutFor(ms, [from], servers);
  }

  /** Loses the messages from some nodes to others, at most until {@link rest}. @returns what ends that sooner. */
  #cutFor(ms: number, from: readonly SimNode[], to: readonly SimNode[]): () => void {
    const repair = this.#cluster.cut(from, to);
    this.#cuts.add(repair);
    const end = () => {
      if (this.#cuts.delete(repair)) repair();
    };
    this.#cluster.world.scheduler.scheduleTask(ms, end);
    return end;
  }
}
