import { known } from '../../base/assert.ts';
import type { Rpc } from '../../harness/network/rpc.ts';
import type { Observer } from '../../harness/observer.ts';
import { key2shard } from '../../sdk/shardkv.ts';
import { shardsAreSpread } from '../../testkit/contract/sharding.ts';
import type { FinalPhase } from '../../testkit/lab-test/final-phase.ts';
import { cut } from '../../testkit/lab-test/observations/queries.ts';
import type { Gid, ShardKvCluster } from './cluster.ts';

/**
 * Every test presumes that shards live at their groups, and move between them. A service that keeps everything in one place would
 * pass most scenarios. Correct code may look like that by chance, so a suspicion is tried on a quiet cluster before it counts.
 */
export class ShardingPremise implements Observer {
  readonly #cluster: ShardKvCluster;
  /** The groups that have replied to a clerk since the reading began. */
  readonly #repliers = new Set<number>();
  #haveGroupsTalked = false;

  constructor(cluster: ShardKvCluster) {
    this.#cluster = cluster;
    cluster.world.observers.add(this);
  }

  onReply({ from, to }: Rpc): void {
    const [caller, callee] = [this.#cluster.gidOf.get(from), this.#cluster.gidOf.get(to)];
    if (callee === undefined || caller === callee) return;
    if (caller === undefined) this.#repliers.add(callee);
    else this.#haveGroupsTalked = true;
  }

  beginReading(): void {
    this.#repliers.clear();
  }

  /** Runs when all keys have been read. @throws PropertyViolated if a shard is not at its group, or does not move. */
  async expect(phase: FinalPhase): Promise<void> {
    const cluster = this.#cluster;
    // Go and TypeScript agree on the shard of a key that begins with an ASCII character.
    const keys = cluster.history.operations().flatMap(({ input: { key } }) => (/^[ -~]/.test(key) ? key : []));
    const [first] = keys;
    if (first === undefined || cluster.joined.size < 2) return;
    const { shards } = await cluster.config();
    const ownerOf = (key: string) => known(shards[key2shard(key)], 'owner of a shard');
    const stray = keys.find((key) => !this.#repliers.has(ownerOf(key)));
    if (stray !== undefined) await this.#expectServed(stray, ownerOf(stray), phase);
    const other = [...cluster.joined].find((gid) => gid !== ownerOf(first));
    if (!this.#haveGroupsTalked && other !== undefined) await this.#expectToMove(first, other, phase);
  }

  async #expectServed(key: string, owner: number, phase: FinalPhase): Promise<void> {
    const cluster = this.#cluster;
    phase.stage(`a new client reads key '${key}' from group ${owner}, which has its shard`);
    await cluster.migrate();
    const clerk = cluster.clerk();
    await cluster.soon(clerk.get(key));
    cluster.expectLinearizable();
    if (this.#repliers.has(owner)) return;
    cluster.fail(shardsAreSpread, {
      kind: 'owner-not-asked',
      clerk: clerk.node.spec.name,
      key: cut(key),
      gid: owner,
    });
  }

  async #expectToMove(key: string, gid: Gid, phase: FinalPhase): Promise<void> {
    const cluster = this.#cluster;
    phase.stage(`key '${key}' is written, and its shard moves to group ${gid}`);
    await cluster.soon(cluster.clerk().append(key, 'x moving y'));
    if (!(gid in (await cluster.config()).groups)) await cluster.join(gid);
    await cluster.move(key2shard(key), gid);
    await this.#expectServed(key, gid, phase);
    if (this.#haveGroupsTalked) return;
    cluster.fail(shardsAreSpread, {
      kind: 'no-handover',
      gid,
    });
  }
}
