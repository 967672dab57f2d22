import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const VM_FT_BUGS: readonly SystemBug[] = [
  {
    id: 'E01',
    name: 'no-output-rule',
    system: 'vm-ft',
    bug: 'The primary sends output without waiting for the backup.',
    rule: 'output waits until the backup has acknowledged all log entries before it (lecture 4, output rule)',
    expected: 'linearizability',
    shownBy: { workload: 'records', topology: 'datacenter', faults: 'stranded-client', seeds: 5, requests: 1000 },
    patches: [
      {
        file: 'vm-ft/hypervisor.ts',
        find: 'const isSafe = this.#acknowledged.reached(this.#log.length);',
        replace: 'const isSafe = true;',
      },
    ],
  },
  {
    id: 'E02',
    name: 'no-test-and-set',
    system: 'vm-ft',
    bug: 'A machine that believes the other one is dead continues without asking the shared disk.',
    rule: 'the first machine that sets the flag on the shared disk goes live, the other one halts (lecture 4)',
    expected: 'linearizability',
    shownBy: { workload: 'records', topology: 'datacenter', faults: 'stranded-client', seeds: 5, requests: 1000 },
    patches: [
      {
        file: 'vm-ft/hypervisor.ts',
        find: "const hasWon = await this.#askDisk<boolean>('Claim', claim);",
        replace: "const hasWon = claim.pair !== '';",
      },
    ],
  },
  {
    id: 'E03',
    name: 'disk-is-no-output',
    system: 'vm-ft',
    bug: 'The hypervisor does not write the guest’s data to the shared disk.',
    rule: 'writing the shared disk is output, as sending packets is (lecture 4)',
    expected: 'linearizability',
    shownBy: { workload: 'write-heavy', topology: 'datacenter', faults: 'power-cut', seeds: 5, requests: 1000 },
    patches: [
      {
        file: 'vm-ft/hypervisor.ts',
        find: 'write: (content) => this.#emit(this.#writeToDisk(content)),',
        replace: 'write() {},',
      },
    ],
  },
  {
    id: 'E04',
    name: 'sent-is-safe',
    system: 'vm-ft',
    bug: 'The primary treats log entries as safe as soon as it has sent them.',
    rule: 'the backup has to acknowledge them, because the channel may lose them (lecture 4, output rule)',
    expected: 'linearizability',
    shownBy: { workload: 'records', topology: 'datacenter', faults: 'message-loss', seeds: 3 },
    patches: [
      {
        file: 'vm-ft/hypervisor.ts',
        find: 'const args: LogArgs = { pair, from, entries };',
        replace: 'const args: LogArgs = { pair, from, entries };\n    acknowledged.raise(from + entries.length);',
      },
    ],
  },
];
