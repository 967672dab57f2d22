import type { KvOutput } from 'porcupine-ts';
import type { KvInput } from '../../checker/kv-history.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { linearizability } from '../../testkit/contract/services.ts';
import { expectLinearizable } from '../../testkit/key-value/expect-linearizable.ts';
import { type ClerkRecords, KvClerk } from '../../testkit/key-value/kv-clerk.ts';
import { ServiceGroup } from '../../testkit/key-value/service-group.ts';
import { lastLearned } from '../../testkit/lab-test/explain-end.ts';
import type { FailureDetails } from '../../testkit/lab-test/failure.ts';
import { within } from '../../testkit/lab-test/within.ts';

const READ_AGAIN_MS = 10_000;

/** A group of key/value servers and their clerks (Go: `kvraft/config.go`). */
export class KvCluster extends ServiceGroup<KvClerk, KvInput, KvOutput> {
  protected makeClerk(node: SimNode, records: ClerkRecords): KvClerk {
    return new KvClerk(this.world, node, records);
  }

  create(clerk: KvClerk, key: string, value: string): Promise<void> {
    return clerk.put(key, value);
  }

  update(clerk: KvClerk, key: string, text: string): Promise<void> {
    return clerk.append(key, text);
  }

  /** @throws PropertyViolated when a get returns something else (Go: `check`). */
  async expectValue(clerk: KvClerk, key: string, expected: string): Promise<void> {
    const value = await this.soon(clerk.get(key));
    if (value === expected) return;
    await this.blame([key], clerk.wrongValue(key, value, expected));
  }

  /** @throws PropertyViolated when the history so far is not linearizable. */
  expectLinearizable(): void {
    expectLinearizable(this.history.operations(), [this.log]);
  }

  /**
   * Fails because a client has seen something wrong in these keys.
   *
   * The keys are read once more before that, after a write that makes the leader commit all it has. The history then
   * tells a stale read from a lost write.
   */
  async blame(keys: readonly string[], details: FailureDetails): Promise<never> {
    const evidence = lastLearned(this.world);
    const clerk = this.clerk();
    const readAgain = async () => {
      await clerk.put('afterwards', `at ${this.world.nowMs}`);
      for (const key of keys) await clerk.get(key);
    };
    await within(this.world, READ_AGAIN_MS, readAgain());
    this.expectLinearizable();
    return this.fail(linearizability, { evidence, ...details });
  }
}
