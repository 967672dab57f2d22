import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const CRAQ_BUGS: readonly SystemBug[] = [
  {
    id: 'O01',
    name: 'dirty-read',
    system: 'craq',
    bug: 'A replica returns the newest value that it has.',
    rule: 'a replica asks the tail which value to return while some replica may lack the newest one (CRAQ, section 2.3)',
    expected: 'linearizability',
    shownBy: {
      workload: 'write-heavy',
      topology: 'three-regions',
      faults: 'none',
      seeds: 5,
      clients: 30,
      requests: 2000,
    },
    patches: [
      {
        file: 'chain/store.ts',
        find: 'const [committed, next] = this.#of(key) as',
        replace: 'const [committed, next] = this.#of(key).slice(-1) as unknown as',
      },
    ],
  },
];
