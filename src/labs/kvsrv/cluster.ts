import { KvHistory } from '../../checker/kv-history.ts';
import type { World } from '../../harness/world.ts';
import { OneServer } from '../../testkit/key-value/one-server.ts';
import { expectVersionsLinearizable } from '../../testkit/key-value/versioned/expect-linearizable.ts';
import { watchMaybes } from '../../testkit/key-value/versioned/maybe-check.ts';
import { VersionedClerk, type VersionedHistory } from '../../testkit/key-value/versioned/versioned-clerk.ts';

/** The one server, and its clients (Go: `kvsrv1/test.go`). */
export class KvsrvCluster extends OneServer {
  readonly history: VersionedHistory = new KvHistory();

  constructor(world: World, { isReliable }: { isReliable: boolean }) {
    super(world, { program: 'kvsrv', isReliable });
    watchMaybes(world, [this.server]);
  }

  clerk(): VersionedClerk {
    return new VersionedClerk(this.world, this.addClient('clerk', 'kvsrvClerk'), {
      history: this.history,
      answers: this.answers,
    });
  }

  expectLinearizable(): void {
    expectVersionsLinearizable(this.history.operations());
  }
}
