import type { Rule } from '../../contract/contract.ts';
import { oneWriterPerVersion } from '../../contract/kvsrv.ts';
import { durableWrites, freshReads } from '../../contract/services.ts';

/** The usual causes of a history that is not linearizable while shards move. */
export const MIGRATION_CAUSES: ReadonlyMap<Rule, string> = new Map(
  [durableWrites, freshReads, oneWriterPerVersion].map((rule) => [
    rule,
    'a group serves a shard after FreezeShard, or before InstallShard; FreezeShard copies the shard before its log entry is applied; a late or duplicate InstallShard or DeleteShard is executed',
  ]),
);
