import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R28: LabBug = {
  id: 'R28',
  name: 'start-no-persist',
  part: 'raft/persistence',
  bug: 'The leader does not save a new entry.',
  rule: 'Figure 2, State: log[] is persistent, updated before responding to RPCs',
  scenario: 'raft/persistence/entry-survives-crash',
  expected: ['state machine safety', 'durability', 'persist before reply', 'leader completeness'],
  patches: [
    {
      file: 'raft.ts',
      find: '  server.log.append({ term: server.currentTerm, command });\n  server.persist();',
      replace: '  server.log.append({ term: server.currentTerm, command });',
    },
  ],
};
