import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R03: LabBug = {
  id: 'R03',
  name: 'term-no-persist',
  part: 'raft/persistence',
  bug: 'A server does not save a higher term when it hears of one.',
  rule: 'Figure 2, State: currentTerm is persistent, updated before responding to RPCs',
  scenario: 'raft/persistence/term-survives-crash',
  expected: ['term monotonicity', 'persist before reply', 'one vote per term', 'election safety'],
  patches: [
    {
      file: 'raft/roles.ts',
      find: '  server.votedFor = null;\n  server.persist();',
      replace: '  server.votedFor = null;',
    },
  ],
};
