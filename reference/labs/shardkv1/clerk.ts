import { type Clerk, type GetResult, key2shard, type ShardConfig, type ShardCtrlerEnv } from 'labs/shardkv1';
import type { PutReply } from '../kvsrv/versioned-store.ts';
import { pause } from '../rsm/pause.ts';
import type { Reply } from '../rsm/server-group.ts';
import { GroupDirectory } from '../shardkv/group-directory.ts';
import { makeShardCtrler } from './controller.ts';

/** The pause before an operation is tried again: the shard may be on its way. */
const RETRY_PAUSE_MS = 50;

export function makeShardClerk(env: ShardCtrlerEnv): Clerk {
  const controller = makeShardCtrler(env);
  const groups = new GroupDirectory((name) => env.makeEnd(name));
  let config: ShardConfig | undefined;

  /** The answer of the shard's group, and whether it is to the first request. */
  async function ask<R extends Reply>(method: string, args: { key: string }): Promise<{ reply: R; isRetry: boolean }> {
    for (let requests = 0; ;) {
      config ??= await controller.query();
      const group = groups.of(config.groups[config.shards[key2shard(args.key)]!]!);
      const before = group.requests;
      const reply = await group.call<R>(method, args);
      requests += group.requests - before;
      if (reply !== undefined && reply.err !== 'ErrWrongGroup') return { reply, isRetry: requests > 1 };
      await pause(RETRY_PAUSE_MS);
      config = undefined;
    }
  }

  return {
    async get(key) {
      return (await ask<GetResult>('Get', { key })).reply;
    },
    async put(key, value, version) {
      const { reply, isRetry } = await ask<PutReply>('Put', { key, value, version } as { key: string });
      return isRetry && reply.err === 'ErrVersion' ? 'ErrMaybe' : reply.err;
    },
  };
}
