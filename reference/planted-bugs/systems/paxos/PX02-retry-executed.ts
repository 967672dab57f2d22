import type { SystemBug } from '../../../../src/compare/system-bug.ts';

export const PX02: SystemBug = {
  id: 'PX02',
  name: 'retry-executed',
  system: 'paxos',
  bug: 'A command that is chosen for two slots is executed twice.',
  rule: 'the state machine remembers the last command of each client (lecture 7, duplicate detection)',
  expected: 'linearizability',
  shownBy: {
    workload: 'write-heavy',
    topology: 'datacenter',
    faults: 'late-copies',
    seeds: 3,
    requests: 6000,
    ratePerS: 400,
  },
  patches: [{ file: 'shared/register-machine.ts', find: ' || this.resultOf(command) !== undefined', replace: '' }],
};
