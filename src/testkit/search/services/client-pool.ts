import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import type { Cluster } from '../../servers/cluster.ts';
import { Draws } from '../draws.ts';
import type { Trigger } from '../triggers.ts';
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
const CLIENTS_MAX = 12;
/** Clients beyond the drawn number, for a new leader and for reads while the others wait. */
const EXTRA_CLIENTS = 2;
/** The same for the writes of a schedule. */
const AIMED_CLIENTS = 5;
/** So many entries fill a log that is trimmed at a kilobyte. */
const OVERTAKING_MAX = 16;

/**
 * The clients of a run of the search. The seed draws the size of their bursts, whether a read follows a write at once,
 * whether a client reaches only one server, and whether it is disconnected between its request and the reply. While two
 * servers believe that they lead, a write at one is read at the other.
 */
export class ClientPool<Client extends { readonly node: SimNode }> implements Observer {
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
  readonly #ends = new Set<() => void>();
  /** Caller → the server that has replied last. */
  readonly #answerers = new Map<SimNode, SimNode>();
  /** Disconnected client → what reconnects it. */
  readonly #away = new Map<SimNode, () => void>();
  #isResting = false;

  constructor(cluster: Cluster, workload: Workload<Client>, options: PoolOptions) {
    this.#cluster = cluster;
    this.#workload = workload;
    this.#options = options;
    this.#draws = new Draws(cluster.world, 'clients');
    const { random } = this.#draws;
    this.#shares = {
      busy: random.pick([0.4, 0.8, 1, 1]),
      readBack: random.pick([0, 0.5, 1]),
      pinned: options.servers.length > 1 ? random.pick([0, 0.1, 0.3]) : 0,
      disconnected: random.pick([0, 0.1, 0.3, 0.5]),
      replaced: random.pick([0, 0, 0, 0.3]),
    };
    this.#streak = this.#draws.quantity('operations', [1, options.servers.length > 1 ? 6 : 12]);
    while (this.nodes.length < Math.min(options.size, FIRST_CLIENTS)) this.#idle.push(this.#newClient());
    cluster.world.observers.add(this);
  }

  /** A few operations that overtake the clients that are disconnected in a call; undefined if there are no such clients. */
  overtaking(): (() => Promise<void>) | undefined {
    if (this.#away.size === 0) return undefined;
    this.#isResting = true;
    return () =>
      this.with(async (client) => {
        for (let left = this.#draws.random.int(1, OVERTAKING_MAX); left > 0; left--)
          await this.#workload.operate(client);
      });
  }

  /** Lets some clients begin their operations at the same moment, or none. A new leader may get a client of its own. */
  burst(trigger: Trigger | undefined): void {
    const { random } = this.#draws;
    this.#isResting = false;
    if (trigger?.kind === 'elected' && this.#hasRoom(EXTRA_CLIENTS) && random.chance(this.#shares.busy)) {
      this.#start((client) => this.#work(client, trigger.node));
    }
    if (!random.chance(this.#shares.busy)) return;
    for (let left = random.int(1, this.#options.size); left > 0 && this.#hasRoom(0); left--) {
      this.#start((client) => this.#work(client));
    }
  }

  /**
   * Lets a client call one server, also while the others wait for a deposed leader.
   *
   * @param operate its first operation. Absent: a random one.
   */
  ask(server: SimNode, operate?: Workload<Client>['operate']): void {
    this.#isResting = false;
    if (this.#hasRoom(AIMED_CLIENTS)) this.#start((client) => this.#work(client, server, operate));
  }

  /** Begins no more operations, and reconnects all clients. */
  rest(): void {
    this.#isResting = true;
    this.#leaving.clear();
    for (const end of this.#ends) end();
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

  /** Disconnected clients do not keep the others from working. */
  #hasRoom(extra: number): boolean {
    return this.calls.open - Math.min(this.#away.size, EXTRA_CLIENTS) < this.#options.size + extra;
  }

  /** @param first the only server that the client reaches at first. */
  async #work(client: Client, first?: SimNode, operateFirst?: Workload<Client>['operate']): Promise<void> {
    const { random } = this.#draws;
    const { servers, serves } = this.#options;
    const { node } = client;
    const operations = random.int(1, this.#streak);
    for (let n = 0; n < operations && !this.#isResting; n++) {
      if (random.chance(this.#shares.disconnected)) this.#leaving.add(node);
      const serving = servers.filter(serves);
      const anyone = random.pick(serving.length > 0 && random.chance(0.8) ? serving : servers);
      const only = n === 0 && first ? first : random.chance(this.#shares.pinned) ? anyone : undefined;
      const operate = () => (n === 0 && operateFirst ? operateFirst(client) : this.#workload.operate(client));
      const readBack = await this.#reaching(only, node, operate);
      this.#leaving.delete(node);
      // A reply that was in flight can end the call of a disconnected client, and idle clients must be able to work.
      this.#away.get(node)?.();
      if (readBack === undefined || this.#isResting || !this.#hasRoom(EXTRA_CLIENTS + 1)) continue;
      const rival = servers.find((server) => serves(server) && server !== this.#answerers.get(node));
      if (rival === undefined && !random.chance(this.#shares.readBack)) continue;
      this.#start((reader) => this.#reaching(rival, reader.node, () => readBack(reader)));
    }
  }

  /** Makes an operation during which the client reaches only one server for a while, if one is given. */
  async #reaching<T>(only: SimNode | undefined, client: SimNode, operate: () => Promise<T>): Promise<T> {
    if (only === undefined) return operate();
    const others = this.#options.servers.filter((server) => server !== only);
    const end = this.#during(
      this.#draws.random.between(200, 1_500),
      this.#cluster.cut({ from: client, to: others }).stop,
    );
    const result = await operate();
    end();
    return result;
  }

  onArrival({ from, to }: Rpc): void {
    if (!this.#leaving.has(from) || !this.#options.serves(to)) return;
    this.#leaving.delete(from);
    const { servers } = this.#options;
    const { random } = this.#draws;
    const mostMs = random.pick(servers.length > 1 ? [200, 1_000, 60_000, 60_000] : [20, 200, 1_000, 5_000]);
    const repairs = [
      this.#cluster.cut({ from: servers, to: from }).stop,
      this.#cluster.cut({ from, to: servers }).stop,
    ];
    const reconnect = this.#during(random.between(0, mostMs), () => {
      this.#away.delete(from);
      for (const repair of repairs) repair();
    });
    this.#away.set(from, reconnect);
  }

  onReply({ from, to }: Rpc): void {
    this.#answerers.set(from, to);
  }

  /** Repairs a fault after some time, or at {@link rest}. @returns what does so sooner. */
  #during(ms: number, repair: () => void): () => void {
    const end = () => {
      if (this.#ends.delete(end)) repair();
    };
    this.#ends.add(end);
    this.#cluster.world.scheduler.scheduleTask(ms, end);
    return end;
  }
}
