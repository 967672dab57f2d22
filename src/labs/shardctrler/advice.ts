/** What a hint says about each rule that the lemmas of the controller can show to be broken. */
export const SHARDCTRLER_ADVICE = {
  'shardctrler.immutable-history':
    'a configuration never changes once it exists: the next one needs its own copy of the groups and the shards',
  'shardctrler.replica-agreement':
    'all replicas must compute the same configuration: sort the gids, break ties by gid, and let nothing depend on the iteration order of a map',
} as const;
