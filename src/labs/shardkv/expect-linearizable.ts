import type { KvOperation } from '../../checker/kv-history.ts';
import type { Rule } from '../../contract/contract.ts';
import { durableWrites, exactlyOnce, freshReads } from '../../contract/services.ts';
import { expectLinearizable as expectKvLinearizable } from '../../testkit/key-value/expect-linearizable.ts';
import { withCauses } from '../../testkit/lab-test/failure.ts';
import type { AppliedLog } from '../../testkit/servers/applied-log.ts';

/** The usual causes where groups disagree, and not replicas. */
const CAUSES = new Map<Rule, string>([
  [exactlyOnce, 'the duplicate table does not migrate with the shard, or overwrites newer entries at the new owner'],
  [
    durableWrites,
    'a group checks that it owns a shard when a request arrives, but not when its entry is applied; it skips a configuration; a late copy of a shard overwrites newer writes',
  ],
  [
    freshReads,
    'a group serves a shard before its data has arrived, or after it has applied the configuration that gives the shard away',
  ],
]);

/** Checks a history as for any key/value service, and gives hints about shards. */
export function expectLinearizable(operations: readonly KvOperation[], logs: readonly AppliedLog[]): void {
  withCauses(CAUSES, () => expectKvLinearizable(operations, logs));
}
