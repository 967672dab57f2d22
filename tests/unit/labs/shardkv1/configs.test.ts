import { expect, test } from 'vitest';
import { firstConfig, nextConfig } from '../../../../src/labs/shardkv1/controller.ts';
import { key2shard, SHARDS } from '../../../../src/sdk/shardkv1.ts';

test('groups have as many shards as others, or one more, and shards move only to balance them', () => {
  let config = firstConfig([]);
  const groups: Record<number, string[]> = { 1: [] };
  for (const gid of [2, 3, 4, 5, -3, -1, 6, -2]) {
    if (gid > 0) groups[gid] = [];
    else delete groups[-gid];
    const next = nextConfig(config, { ...groups });
    const sizes = Object.keys(groups).map((each) => next.shards.filter((owner) => owner === Number(each)).length);
    expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
    const moved = next.shards.filter((owner, shard) => owner !== config.shards[shard]).length;
    expect(moved).toBeLessThanOrEqual(
      Math.ceil(SHARDS / Math.min(sizes.length, gid > 0 ? sizes.length : sizes.length + 1)),
    );
    config = next;
  }
});

test('the shard of a key is that of the course', () => {
  // The published FNV-1a hashes of these texts.
  expect(key2shard('a')).toBe(0xe40c292c % SHARDS);
  expect(key2shard('')).toBe(0x811c9dc5 % SHARDS);
  expect(new Set(Array.from({ length: 60 }, (_, i) => key2shard(`k${i}`))).size).toBe(SHARDS);
});
