import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R13: LabBug = {
  id: 'R13',
  name: 'no-random-timeout',
  part: 'raft/election',
  bug: 'All servers have the same election timeout.',
  rule: '§5.2: election timeouts are chosen randomly, so that votes are rarely split',
  scenario: 'raft/election/many-elections',
  expected: ['leader election'],
  patches: [
    {
      file: 'raft/election-timer.ts',
      find: 'return ELECTION_TIMEOUT_MIN_MS + Math.random() * (ELECTION_TIMEOUT_MAX_MS - ELECTION_TIMEOUT_MIN_MS);',
      replace: 'return (ELECTION_TIMEOUT_MIN_MS + ELECTION_TIMEOUT_MAX_MS) / 2;',
    },
  ],
};
