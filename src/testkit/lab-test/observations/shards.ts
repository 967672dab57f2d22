// What a shard controller answers, and which groups serve a shard.

export const SHARDS = {};
