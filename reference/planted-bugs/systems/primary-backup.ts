import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const PRIMARY_BACKUP_BUGS: readonly SystemBug[] = [
  {
    id: 'U01',
    name: 'primary-alone',
    system: 'primary-backup',
    bug: 'The primary confirms a write without waiting for the backups.',
    rule: 'the primary answers when all backups have the update (lecture 10)',
    expected: 'linearizability',
    shownBy: { workload: 'write-heavy', topology: 'datacenter', faults: 'leader-cut', seeds: 5, requests: 1000 },
    patches: [
      {
        file: 'chain/replica.ts',
        find: 'Math.min(this.#memory.received.value, ...acknowledged)',
        replace: 'this.#memory.received.value + 0 * acknowledged.length',
      },
    ],
  },
];
