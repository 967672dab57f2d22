import type { Variant } from '../../../src/round/selfcheck/variant.ts';

export const pullsShards: Variant = {
  id: 'pulls-shards',
  habits: [
    'A group fetches each shard from its old owner.',
    'Once it has committed the shard, it tells the old owner to delete it, until that is confirmed.',
  ],
  lab: 'shardkv',
  patches: [
    {
      file: 'shardkv/commands.ts',
      find: 'export type ShardKVCommand = Read | Write |',
      replace: `/** Forget an old owner that has deleted its copy. */
type Release = OperationId & ShardMove & { op: 'release' };

export type ShardKVCommand = Read | Write | Release |`,
    },
    {
      file: 'shardkv/shard-machine.ts',
      find: 'interface EncodedGroup {',
      replace: `/** A shard that this group is to receive, until its old owner has deleted it. */
export interface Arrival extends ShardMove {
  /** The old owner's servers. */
  servers: string[];
}

interface EncodedGroup {
  arrivals: readonly Arrival[];
  servers: Config['groups'];`,
    },
    {
      file: 'shardkv/shard-machine.ts',
      find: '  constructor(gid: number) {',
      replace: `  arrivals: readonly Arrival[] = [];
  /** The servers of all groups so far, since an old owner may have left. */
  private servers: Config['groups'] = {};

  constructor(gid: number) {`,
    },
    {
      file: 'shardkv/shard-machine.ts',
      find: "      case 'noop':",
      replace: `      case 'release':
        this.arrivals = this.arrivals.filter((arrival) => !isSameMove(arrival, command));
        return { err: 'OK' };
      case 'noop':`,
    },
    {
      file: 'shardkv/shard-machine.ts',
      find: 'held, leaving: this.leaving };',
      replace: 'held, leaving: this.leaving, arrivals: this.arrivals, servers: this.servers };',
    },
    {
      file: 'shardkv/shard-machine.ts',
      find: 'leaving }: EncodedGroup = JSON.parse(snapshot);',
      replace: `leaving, arrivals, servers }: EncodedGroup = JSON.parse(snapshot);
    this.arrivals = arrivals;
    this.servers = servers;`,
    },
    {
      file: 'shardkv/shard-machine.ts',
      find: '    if (!this.canAdopt(config)) return;',
      replace: `    if (!this.canAdopt(config)) return;
    this.servers = { ...this.servers, ...config.groups };`,
    },
    {
      file: 'shardkv/shard-machine.ts',
      find: '    this.owners[shard] = owner;',
      replace: `    if (owner === this.gid && !this.held.has(shard)) {
      const servers = this.servers[this.owners[shard]!]!;
      this.arrivals = [...this.arrivals, { configNum: config.num, shard, servers }];
    }
    this.owners[shard] = owner;`,
    },
    { file: 'shardkv/handover.ts', find: 'import type { Departure,', replace: 'import type { Arrival,' },
    { file: 'shardkv/handover.ts', find: 'ShardKVCommand } from', replace: 'ShardKVCommand, ShardMove } from' },
    { file: 'shardkv/handover.ts', find: 'new Set<Departure>()', replace: 'new Set<Arrival>()' },
    {
      file: 'shardkv/handover.ts',
      find: `    for (const departure of this.machine.departures) {
      if (!this.underway.has(departure)) void this.offer(departure);`,
      replace: `    for (const arrival of this.replica.isLeader() ? this.machine.arrivals : []) {
      if (!this.underway.has(arrival)) void this.fetch(arrival);`,
    },
    {
      file: 'shardkv/handover.ts',
      find: `  private async offer(departure: Departure): Promise<void> {
    this.underway.add(departure);
    const { configNum, shard, store, servers } = departure;
    const reply = await this.groups.of(servers).call<Reply>('InstallShard', { configNum, shard, store });
    if (isTaken(reply)) await this.replica.submit({ ...this.ids.next(), op: 'drop', configNum, shard });
    this.underway.delete(departure);
  }`,
      replace: `  /** A shard that has been given away no longer changes, so no entry is needed to read it. */
  onPullShard({ configNum, shard }: ShardMove): Reply & Partial<Cargo> {
    if (!this.replica.isLeader()) return { err: 'ErrWrongLeader' };
    const departure = this.machine.departures.find((each) => each.configNum === configNum && each.shard === shard);
    return departure ? { err: 'OK', store: departure.store } : { err: 'ErrNotReady' };
  }

  async onDeleteShard({ configNum, shard }: ShardMove): Promise<Reply> {
    const result = await this.replica.submit({ ...this.ids.next(), op: 'drop', configNum, shard });
    return result ?? { err: 'ErrWrongLeader' };
  }

  private async fetch(arrival: Arrival): Promise<void> {
    this.underway.add(arrival);
    const move = { configNum: arrival.configNum, shard: arrival.shard };
    const oldOwner = this.groups.of(arrival.servers);
    if (!this.machine.hasReceived(move)) {
      const reply = await oldOwner.call<Reply & Partial<Cargo>>('PullShard', move);
      if (reply?.store) await this.onInstallShard({ ...move, store: reply.store });
    }
    if (this.machine.hasReceived(move) && isTaken(await oldOwner.call<Reply>('DeleteShard', move)))
      await this.replica.submit({ ...this.ids.next(), op: 'release', ...move });
    this.underway.delete(arrival);
  }`,
    },
    {
      file: 'shardkv/server.ts',
      find: 'import type { Cargo, ShardKVCommand }',
      replace: 'import type { ShardKVCommand, ShardMove }',
    },
    {
      file: 'shardkv/server.ts',
      find: '      InstallShard: (cargo: Cargo) => handover.onInstallShard(cargo),',
      replace: `      PullShard: (move: ShardMove) => handover.onPullShard(move),
      DeleteShard: (move: ShardMove) => handover.onDeleteShard(move),`,
    },
  ],
};
