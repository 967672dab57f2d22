import type { PutAnswer, VersionedKvInput, VersionedKvOutput, VersionedValue } from 'porcupine-ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { ServiceRecords } from '../../testkit/key-value/recorded-clerk.ts';
import { ServiceGroup, type ServiceGroupOptions } from '../../testkit/key-value/service-group.ts';
import { expectVersionsLinearizable } from '../../testkit/key-value/versioned/expect-linearizable.ts';
import { watchMaybes } from '../../testkit/key-value/versioned/maybe-check.ts';
import { VersionedClerk } from '../../testkit/key-value/versioned/versioned-clerk.ts';

/** A group of key/value servers with versions, and their clerks (Go: `kvraft1/test.go`). */
export class Kvraft1Cluster extends ServiceGroup<VersionedClerk, VersionedKvInput, VersionedKvOutput> {
  constructor(world: World, options: ServiceGroupOptions) {
    super(world, options);
    watchMaybes(world, this.servers);
  }

  protected makeClerk(node: SimNode, records: ServiceRecords<VersionedKvInput, VersionedKvOutput>): VersionedClerk {
    return new VersionedClerk(this.world, node, records);
  }

  create(clerk: VersionedClerk, key: string, value: string): Promise<PutAnswer> {
    return clerk.put(key, value, 0);
  }

  update(clerk: VersionedClerk, key: string, text: string): Promise<PutAnswer> {
    return clerk.overwrite(key, text);
  }

  /** Puts a value over the one that is there, until the put has certainly worked, and returns its version. */
  async write(clerk: VersionedClerk, key: string, value: string): Promise<number> {
    for (;;) {
      const { version } = await this.soon(clerk.get(key));
      const answer: PutAnswer = await this.soon(clerk.put(key, value, version));
      if (answer === 'OK') return version + 1;
      const found: VersionedValue = await this.soon(clerk.get(key));
      if (found.value === value && found.version === version + 1) return found.version;
    }
  }

  expectLinearizable(): void {
    expectVersionsLinearizable(this.history.operations());
  }
}
