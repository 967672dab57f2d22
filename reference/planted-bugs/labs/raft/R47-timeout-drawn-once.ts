import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R47: LabBug = {
  id: 'R47',
  name: 'timeout-drawn-once',
  part: 'raft/election',
  bug: 'A server draws its election timeout when it starts, and keeps it.',
  rule: '§5.2: each candidate restarts its randomized election timeout at the start of an election',
  scenario: 'raft/election/split-votes',
  expected: ['leader election'],
  patches: [
    {
      file: 'raft/election-timer.ts',
      find: '  private readonly onTimeout: () => void;',
      replace: '  private readonly onTimeout: () => void;\n  private readonly timeoutMs = randomElectionTimeoutMs();',
    },
    {
      file: 'raft/election-timer.ts',
      find: 'setTimeout(this.onTimeout, randomElectionTimeoutMs())',
      replace: 'setTimeout(this.onTimeout, this.timeoutMs)',
    },
  ],
};
