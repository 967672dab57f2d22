import type { Variant } from '../../../src/round/selfcheck/variant.ts';

export const oneByOne: Variant = {
  id: 'one-by-one',
  habits: [
    'Controllers move one shard after the other.',
    'Clients wait 0.3 s before they look for a shard again.',
    'A clerk reads the configuration as soon as it is made.',
  ],
  lab: 'shardkv1',
  patches: [
    {
      file: 'shardkv1/controller.ts',
      find: '    await Promise.all(moving.map((shard) => move(shard, before, next)));',
      replace: '    for (const shard of moving) await move(shard, before, next);',
    },
    { file: 'shardkv1/clerk.ts', find: 'const RETRY_PAUSE_MS = 50;', replace: 'const RETRY_PAUSE_MS = 300;' },
    {
      file: 'shardkv1/clerk.ts',
      find: '  let config: ShardConfig | undefined;',
      replace: `  let config: ShardConfig | undefined;
  const ready = controller.query().then((first) => {
    config = first;
    for (const servers of Object.values(first.groups)) groups.of(servers);
  });`,
    },
    { file: 'shardkv1/clerk.ts', find: '    for (let requests', replace: '    await ready;\n    for (let requests' },
    { file: 'kvsrv/clerk.ts', find: 'const RETRY_PAUSE_MS = 10;', replace: 'const RETRY_PAUSE_MS = 200;' },
  ],
};
