import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const PBFT_BUGS: readonly SystemBug[] = [
  {
    id: 'PB01',
    name: 'first-reply',
    system: 'pbft',
    bug: 'A client believes the first reply.',
    rule: 'a client waits for f + 1 equal replies, of which one is honest (PBFT, section 4.1)',
    expected: 'linearizability',
    shownBy: { workload: 'write-heavy', topology: 'datacenter', faults: 'lying-primary', seeds: 3 },
    patches: [{ file: 'pbft/client.ts', find: 'if (equal.length <= group.f) return;', replace: '' }],
  },
  {
    id: 'PB02',
    name: 'request-unchecked',
    system: 'pbft',
    bug: 'Backups do not check the client’s signature.',
    rule: 'a backup accepts a pre-prepare only if the client has signed its request (PBFT, section 4.2)',
    expected: 'linearizability',
    shownBy: { workload: 'write-heavy', topology: 'datacenter', faults: 'lying-primary', seeds: 3 },
    patches: [{ file: 'pbft/group.ts', find: "this.#is('Request', message.request)", replace: 'true' }],
  },
];
