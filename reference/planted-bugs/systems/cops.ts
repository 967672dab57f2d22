import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const COPS_BUGS: readonly SystemBug[] = [
  {
    id: 'D01',
    name: 'no-dependency-check',
    system: 'cops',
    bug: 'A put from another data centre appears as soon as it arrives.',
    rule: 'a remote shard waits until what the put depends on has appeared (lecture 17)',
    expected: 'causal-plus',
    shownBy: {
      workload: 'photos',
      topology: 'three-regions',
      faults: 'message-loss',
      seeds: 5,
      requests: 1000,
      ratePerS: 1000,
    },
    patches: [
      {
        file: 'cops/server.ts',
        find: 'await Promise.all([this.#store.appeared(key, previous), this.#dependenciesAppeared(nearest)]);',
        replace: '',
      },
    ],
  },
  {
    id: 'D02',
    name: 'context-forgets-put',
    system: 'cops',
    bug: 'A put leaves the context empty.',
    rule: 'after a put the context contains only that put (lecture 17, optimizations)',
    expected: 'causal-plus',
    shownBy: {
      workload: 'photos',
      topology: 'three-regions',
      faults: 'message-loss',
      seeds: 5,
      requests: 1000,
      ratePerS: 1000,
    },
    patches: [
      {
        file: 'cops/context.ts',
        find: 'this.#all.clear();\n    add(this.#nearest, key, version);',
        replace: 'this.#all.clear();',
      },
    ],
  },
  {
    id: 'D04',
    name: 'last-arrival-wins',
    system: 'cops',
    bug: 'The value that arrives last wins, whatever its version.',
    rule: 'a lower version never replaces a higher one (lecture 17)',
    expected: 'causal-plus',
    shownBy: {
      workload: 'write-heavy',
      topology: 'three-regions',
      faults: 'message-loss',
      seeds: 5,
      requests: 1500,
      ratePerS: 1500,
    },
    patches: [
      {
        file: 'cops/store.ts',
        find: 'entry.versions.splice(place + 1, 0, stored);',
        replace: 'entry.versions.push(stored);',
      },
    ],
  },
  {
    id: 'D05',
    name: 'one-round',
    system: 'cops',
    bug: 'get_trans returns the values of the first round.',
    rule: 'a value older than another one’s dependency is fetched again (lecture 17, get_trans)',
    expected: 'causal-plus',
    shownBy: {
      workload: 'photos',
      topology: 'three-regions',
      faults: 'message-loss',
      seeds: 5,
      requests: 1000,
      ratePerS: 1000,
    },
    patches: [
      {
        file: 'cops/client.ts',
        find: 'return reply.version >= least ? reply : this.#fetch(key, least);',
        replace: 'return reply.version >= 0 * least ? reply : this.#fetch(key, least);',
      },
    ],
  },
  {
    id: 'D06',
    name: 'reads-forgotten',
    system: 'cops',
    bug: 'A put depends on the client’s writes, but not on its reads.',
    rule: 'a client’s context contains everything that it has read (lecture 17, x → y → z)',
    expected: 'causal-plus',
    shownBy: {
      workload: 'photos',
      topology: 'three-regions',
      faults: 'none',
      seeds: 5,
      clients: 48,
      requests: 2000,
      ratePerS: 100,
    },
    patches: [
      { file: 'cops/context.ts', find: 'if (isEverywhere) return;', replace: 'if (isEverywhere || key) return;' },
    ],
  },
];
