import type { BaselineClient, DoneAccess, Outcome, Request } from 'labs/baseline';
import type { NodeRuntime, Program } from 'labs/runtime';
import { callUntilAnswered } from '../shared/call-until-answered.ts';
import { shardOf } from '../shared/shard-of.ts';
import { CacheClient } from './cache-client.ts';
import type { GetReply, WriteArgs } from './messages.ts';

/** Pause while another client refreshes a key, ms. */
const RETRY_MS = 2;

export interface WebServerOptions {
  /** Node ids of the cache servers of this web server's cluster. */
  readonly cluster: readonly number[];
  /** The servers that take the place of failed ones; none without Gutter. */
  readonly gutter: readonly number[];
  /** The cache servers that all clusters of the region share, for unpopular keys; none without a regional pool. */
  readonly regionalPool: readonly number[];
  /** The cache servers from which a cold cluster gets its values; none for a warm cluster. */
  readonly warmCluster: readonly number[];
  /** Node ids of the shards of the region's database, and of the primary region's. */
  readonly databases: readonly number[];
  readonly primary: readonly number[];
}

type WebRequest = Request<'read' | 'write'>;

/** A web server. It looks aside to the caches: what they lack, it gets from the database (paper, Figure 1). */
class WebServer implements BaselineClient<'read' | 'write'> {
  readonly #runtime: NodeRuntime<WebServerOptions>;
  readonly #caches = new Map<number, CacheClient>();
  /** A random id, different for every incarnation of this node. */
  readonly #session = Math.random().toString(36).slice(2, 10);
  #writes = 0;

  constructor(runtime: NodeRuntime<WebServerOptions>) {
    this.#runtime = runtime;
  }

  /** Fetches everything in parallel, because a page needs hundreds of keys. */
  async perform({ steps }: WebRequest): Promise<Outcome> {
    const accesses = await Promise.all(
      steps.map(async (step): Promise<DoneAccess> => {
        if (step.op === 'write') await this.#write(step.key, step.value);
        return step.op === 'write' ? step : { ...step, value: await this.#read(step.key) };
      }),
    );
    return { status: 'done', accesses };
  }

  async #read(key: string): Promise<string | null> {
    for (const cache of [this.#cacheOf(key), this.#serverOf(this.#runtime.options.gutter, key)]) {
      const found = cache && (await this.#lookAside(cache, key));
      if (found !== undefined) return found.value;
    }
    return this.#query(this.#runtime.options.databases, key);
  }

  /** @returns undefined when the cache server has failed. */
  async #lookAside(cache: CacheClient, key: string): Promise<{ value: string | null } | undefined> {
    let reply: GetReply | undefined;
    while ((reply = await cache.get({ key })) !== undefined) {
      if ('value' in reply) return reply;
      if ('lease' in reply) return this.#refresh(cache, key, reply);
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
    return undefined;
  }

  async #refresh(
    cache: CacheClient,
    key: string,
    { lease, isRemote }: Extract<GetReply, { lease: string }>,
  ): Promise<{ value: string | null }> {
    const copy = await this.#serverOf(this.#runtime.options.warmCluster, key)?.get({ key, isPeek: true });
    // A cold cluster that ignores the copy has had a newer write: the database knows it.
    if (copy !== undefined && 'value' in copy && (await cache.set({ key, value: copy.value, lease }))) return copy;
    const { databases, primary } = this.#runtime.options;
    const value = await this.#query(isRemote ? primary : databases, key);
    await cache.set({ key, value, lease });
    return { value };
  }

  /** Writes go to the primary region. Then the key is deleted here, so that this client sees its own write. */
  async #write(key: string, value: string): Promise<void> {
    this.#writes += 1;
    const { databases, primary } = this.#runtime.options;
    const cache = this.#cacheOf(key);
    const args: WriteArgs = { session: this.#session, seq: this.#writes, key, value };
    if (databases[0] !== primary[0]) await cache.delete({ key, remote: `${args.session} ${args.seq}` });
    await callUntilAnswered(this.#runtime, primary[shardOf(key, primary.length)] as number, 'Write', args);
    await cache.delete({ key });
  }

  #query(databases: readonly number[], key: string): Promise<string | null> {
    return callUntilAnswered(this.#runtime, databases[shardOf(key, databases.length)] as number, 'Query', { key });
  }

  /** The application decides which keys are too unpopular for a copy in every cluster: here, photos. */
  #cacheOf(key: string): CacheClient {
    const { cluster, regionalPool } = this.#runtime.options;
    const isPooled = regionalPool.length > 0 && key.startsWith('photo');
    return this.#serverOf(isPooled ? regionalPool : cluster, key) as CacheClient;
  }

  #serverOf(servers: readonly number[], key: string): CacheClient | undefined {
    const node = servers[shardOf(key, servers.length)];
    if (node === undefined) return undefined;
    const client = this.#caches.get(node) ?? new CacheClient(this.#runtime, node);
    this.#caches.set(node, client);
    return client;
  }
}

export function webServer(runtime: NodeRuntime<WebServerOptions>): Program {
  const server = new WebServer(runtime);
  return { onRpc: () => null, onCall: (_method, [request]) => server.perform(request as WebRequest) };
}
