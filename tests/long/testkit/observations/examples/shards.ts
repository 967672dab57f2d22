import { ONLY_STORES_CONFIGS, STAYS_AT_FIRST_CONFIG } from '../../../labs/unsharded.ts';
import type { Examples } from '../example.ts';

const SLOW_GETS = [
  {
    file: 'shardkv1/clerk.ts',
    find: 'async get(key) {',
    replace: 'async get(key) { await pause(200);',
  },
];

/** The clerk that has written a key reads it from its memory, after a request to group 101. */
const ASKS_ANY_GROUP = [
  {
    file: 'shardkv/clerk.ts',
    find: 'let config: Config | undefined;',
    replace: 'let config: Config | undefined; const written = new Map();',
  },
  {
    file: 'shardkv/clerk.ts',
    find: "put: (key, value) => write('put', key, value),",
    replace: "put: (key, value) => (written.set(key, value), write('put', key, value)),",
  },
  {
    file: 'shardkv/clerk.ts',
    find: 'async get(key) {',
    replace: `async get(key) {
      if (written.has(key)) {
        await session.perform((id) => groups.of(config.groups[101]).call('Get', { ...id, op: 'get', key }));
        return written.get(key);
      }`,
  },
];

export const examples: Examples = {
  'slow-change': 'H16',
  'too-few-gets': { patches: SLOW_GETS, test: 'shardkv1/groups/progress-shutdown' },
  'gets-while-down': { patches: ONLY_STORES_CONFIGS, test: 'shardkv1/groups/join-basic' },
  'owner-not-asked': { patches: STAYS_AT_FIRST_CONFIG, test: 'shardkv/snapshot' },
  'no-handover': { patches: ONLY_STORES_CONFIGS, test: 'shardkv1/groups/delete-basic' },
  'too-many-owners': { patches: ASKS_ANY_GROUP, test: 'shardkv/static-shards' },
  'shard-kept': { bug: 'H07', test: 'shardkv1/groups/search', seed: 1 },
};
