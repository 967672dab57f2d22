import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const RAY_BUGS: readonly SystemBug[] = [
  {
    id: 'RA01',
    name: 'lost-is-empty',
    system: 'ray',
    bug: 'A task takes an argument that it cannot fetch for an empty one.',
    rule: 'the owner makes a lost value again (Wang et al., Ownership)',
    expected: 'batch-job',
    shownBy: { workload: 'jobs', topology: 'datacenter', faults: 'primary-crash', seeds: 3 },
    patches: [
      { file: 'ray/worker.ts', find: 'place = await this.#table.locate(future, place.node);', replace: 'return [];' },
    ],
  },
  {
    id: 'RA02',
    name: 'ids-without-owner',
    system: 'ray',
    bug: 'Every owner numbers its futures from 1, and stores go by the number alone.',
    rule: 'the id of a future is unique among all owners (Wang et al., Ownership)',
    expected: 'batch-job',
    shownBy: { workload: 'jobs', topology: 'datacenter', faults: 'none', seeds: 3 },
    patches: [{ file: 'ray/ownership-table.ts', find: 'Math.random().toString(36).slice(2, 8)', replace: "''" }],
  },
];
