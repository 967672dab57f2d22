import { known } from '../../base/assert.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import { type Config, SHARDS } from '../../sdk/shardctrler.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import type { PreparedTest } from '../../testkit/lab-test/lab-test.ts';
import { answerOf } from '../../testkit/lab-test/observations/config-values.ts';
import { requireMinimum } from '../../testkit/lab-test/require-minimum.ts';
import { defineSearch } from '../../testkit/search/define-search.ts';
import { Draws } from '../../testkit/search/draws.ts';
import { Nemesis } from '../../testkit/search/nemesis.ts';
import { ClientPool, type Workload } from '../../testkit/search/services/client-pool.ts';
import { playRounds, type ReplicatedLoad, SERVICE_PREMISES } from '../../testkit/search/services/rounds.ts';
import type { Trigger } from '../../testkit/search/triggers.ts';
import { type Change, ChangeLog } from './change-log.ts';
import { CtrlerCluster } from './cluster.ts';
import { configText } from './config-rules.ts';
import { exactlyOnce, replicaAgreement } from './contract.ts';
import type { CtrlerClerk } from './ctrler-clerk.ts';
import { SHARDCTRLER_ENTRY } from './entry.ts';

/** Numbers as people choose them: their order as texts is another one. */
const GIDS = [1, 2, 3, 5, 9, 10, 11, 42, 100, 101, 503, 1_001, 65_536, 2_000_000_000];
/** Each of them is read by its number, at a cost. */
const CHANGES_MAX = 80;

/** Clerks that change and query configurations concurrently. */
export class Administrators implements Workload<CtrlerClerk>, ReplicatedLoad {
  readonly log = new ChangeLog();
  readonly pool: ClientPool<CtrlerClerk>;
  readonly #cluster: CtrlerCluster;
  readonly #draws: Draws;
  /** Number → the first configuration with it that a clerk was told of. */
  readonly #told = new Map<number, { config: Config; to: string; atMs: number }>();
  readonly #configs: Config[] = [];
  /** The groups that no change in progress names, by whether they have joined. */
  readonly #absent: number[];
  readonly #present: number[] = [];
  readonly #moves = new Set<string>();
  readonly #mix: readonly (Change['op'] | 'query')[];
  /** The most groups in one join or leave. */
  readonly #atOnce: number;
  readonly #nameChars: number;
  #latest = 0;

  constructor(cluster: CtrlerCluster, draws: Draws) {
    const { random } = draws;
    const { servers, watch } = cluster;
    this.#cluster = cluster;
    this.#draws = draws;
    this.#absent = random.shuffle(GIDS).slice(0, random.pick([2, 4, 7, GIDS.length]));
    this.#mix = ['join', 'leave', ...draws.some(['join', 'leave', 'move', 'move', 'query', 'query'] as const)];
    this.#atOnce = random.pick([1, 3, GIDS.length]);
    this.#nameChars = random.chance(0.3) ? draws.quantity('chars', [20, 300]) : 0;
    const size = draws.clients([1, 5]);
    this.pool = new ClientPool(cluster, this, { size, servers, serves: (server) => watch.leads(server) });
  }

  newClient(): CtrlerClerk {
    return this.#cluster.clerk();
  }

  async operate(clerk: CtrlerClerk): Promise<((reader: CtrlerClerk) => Promise<unknown>) | undefined> {
    const { random } = this.#draws;
    const op = this.log.changes < CHANGES_MAX ? random.pick(this.#mix) : 'query';
    const anyNumber = () => random.pick([-1, random.int(0, this.#latest), this.#latest, this.#latest + 1, 1_000_000]);
    if (op === 'query' || !(await this.#change(clerk, op))) return void (await this.#query(clerk, anyNumber()));
    return (reader) => this.#query(reader, random.pick([-1, -1, anyNumber()]));
  }

  work(trigger: Trigger | undefined): void {
    this.pool.burst(trigger);
  }

  ask(server: SimNode): void {
    this.pool.ask(server);
  }

  overtaking(): (() => Promise<unknown>) | undefined {
    return this.pool.overtaking();
  }

  rest(): void {
    this.pool.rest();
  }

  /** A clerk fails the run by itself when a call takes too long. */
  expectReturned(): Promise<unknown> {
    return this.pool.calls.returned();
  }

  /** Reads the new configurations, and some of the others again: another server may answer by now. */
  async verify(): Promise<void> {
    const { random } = this.#draws;
    const configs = this.#configs;
    await this.pool.with(async (clerk) => {
      const latest = await this.#query(clerk, -1);
      const again = random.shuffle([...configs.keys()]).slice(0, 4);
      for (const num of again) await this.#query(clerk, num);
      // A controller may claim any number of configurations.
      const last = Math.min(latest.num, 2 * CHANGES_MAX);
      while (configs.length <= last) configs.push(await this.#query(clerk, configs.length));
    });
    this.log.check(configs, this.#cluster.world);
  }

  commit(): Promise<unknown> {
    return this.pool.with((clerk) => this.regroup(clerk));
  }

  /** Lets some groups join, or else leave. */
  regroup(clerk: CtrlerClerk): Promise<unknown> {
    return this.#change(clerk, 'join');
  }

  /** Makes a change of this kind, or else one that is possible. @returns false if none is. */
  async #change(clerk: CtrlerClerk, wanted: Change['op']): Promise<boolean> {
    const { random } = this.#draws;
    const op = this.#present.length === 0 ? 'join' : wanted === 'join' && this.#absent.length === 0 ? 'leave' : wanted;
    const from = op === 'join' ? this.#absent : this.#present;
    const gids = this.#draws.some(from, op === 'move' ? 1 : this.#atOnce);
    const change = gids.length === 0 ? undefined : this.#drawChange(op, gids, random.int(0, SHARDS - 1));
    if (change === undefined) return false;
    for (const gid of gids) from.splice(from.indexOf(gid), 1);
    const onReturn = this.log.onChange(change);
    if (change.op === 'join') await clerk.join(change.groups);
    else await (change.op === 'leave' ? clerk.leave(gids) : clerk.move(change.shard, change.gid));
    onReturn();
    (op === 'leave' ? this.#absent : this.#present).push(...gids);
    return true;
  }

  #drawChange(op: Change['op'], gids: readonly number[], shard: number): Change | undefined {
    if (op === 'leave') return { op, gids };
    if (op === 'join') {
      const name = (gid: number, i: number) => `${gid}-${this.log.changes}:${i}`.padEnd(this.#nameChars, '.');
      const names = (gid: number) => [2, 0, 1].slice(0, this.#draws.random.int(1, 3)).map((i) => name(gid, i));
      return { op, groups: Object.fromEntries(gids.map((gid) => [gid, names(gid)])) };
    }
    const gid = known(gids[0], 'group of a move');
    if (this.#moves.has(`${shard} ${gid}`)) return undefined;
    this.#moves.add(`${shard} ${gid}`);
    return { op, shard, gid };
  }

  async #query(clerk: CtrlerClerk, num: number): Promise<Config> {
    const onAnswer = this.log.onQuery(num);
    const config = await clerk.queryAsIs(num);
    onAnswer(config, clerk.wrongAnswer(config));
    this.#expectAgreed(config, clerk.node.spec.name);
    this.#latest = Math.max(this.#latest, config.num);
    return config;
  }

  /** @throws PropertyViolated when somebody was told of another configuration with this number. */
  #expectAgreed(config: Config, to: string): void {
    const second = { config, to, atMs: this.#cluster.world.nowMs };
    const first = this.#told.get(config.num) ?? second;
    this.#told.set(config.num, first);
    if (configText(first.config) === configText(config)) return;
    throw new PropertyViolated(replicaAgreement, {
      kind: 'two-configs',
      first: { ...first, config: answerOf(first.config) },
      second: { ...second, config: answerOf(config) },
      subject: config.num,
    });
  }
}

function prepare(world: World): PreparedTest {
  const draws = new Draws(world);
  const cluster = new CtrlerCluster(world, draws.servers());
  const load = new Administrators(cluster, draws);
  const nemesis = new Nemesis(cluster, {
    groups: () => [cluster],
    clients: () => load.pool.nodes,
    crashes: true,
    premises: SERVICE_PREMISES,
  });
  return {
    async run() {
      await load.pool.calls.during(playRounds(cluster, nemesis, { load, draws }));
      requireMinimum([{ what: 'joins, leaves and moves', least: 2, count: load.log.changes }]);
    },
    ...cluster.observed(() => load.log.completed),
  };
}

export const shardctrlerSearch = defineSearch(
  { entry: SHARDCTRLER_ENTRY, prepare },
  {
    part: 'shardctrler',
    property: exactlyOnce,
    events: 40_000,
    premises: SERVICE_PREMISES,
    runs: { typeScript: 2, go: 8 },
  },
);
