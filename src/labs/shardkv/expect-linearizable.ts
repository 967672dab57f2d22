import type { KvOperation } from '../../checker/kv-history.ts';
import { expectLinearizable as expectKvLinearizable } from '../key-value/expect-linearizable.ts';
import { durableWrites, exactlyOnce, freshReads } from '../key-value/properties.ts';
import { oneWriterPerVersion } from '../key-value/versioned/properties.ts';
import { type Property, PropertyViolated } from '../lab-test/failure.ts';
import type { AppliedLog } from '../servers/applied-log.ts';

/** Hints for the case that groups disagree, and not replicas. */
const HINTS = new Map<Property, string>([
  [
    exactlyOnce,
    'the duplicate table belongs to the shard: migrate it with the data, so that the new owner knows which writes the old one has applied',
  ],
  [
    durableWrites,
    'a shard changes owner at one point in the log: decide whether the group serves it when an entry is applied; process configurations one at a time; the old owner keeps the shard until the new one has committed it',
  ],
  [
    freshReads,
    'serve a shard only after its data has arrived, and stop serving it at the log entry that adopts the next configuration, on every replica at the same point',
  ],
  [
    oneWriterPerVersion,
    'a shard has one owner: it does not change after the log entry that freezes it, and a duplicate InstallShard overwrites nothing',
  ],
]);

/** Checks a history as for any key/value service, and gives hints about shards. */
export function expectLinearizable(operations: readonly KvOperation[], logs: readonly AppliedLog[]): void {
  withShardHints(() => expectKvLinearizable(operations, logs));
}

/** Lets a check give hints about shards where it would speak of replicas. */
export function withShardHints(check: () => void): void {
  try {
    check();
  } catch (error) {
    if (!(error instanceof PropertyViolated)) throw error;
    const hint = HINTS.get(error.property);
    throw hint === undefined ? error : new PropertyViolated(error.property, { ...error.details, hint });
  }
}
