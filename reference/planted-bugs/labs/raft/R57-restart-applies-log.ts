import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R57: LabBug = {
  id: 'R57',
  name: 'restart-applies-log',
  part: 'raft/persistence',
  bug: 'After a restart the whole saved log counts as committed, and is applied.',
  rule: 'Figure 2, State: commitIndex is volatile, initialized to 0',
  scenario: 'raft/persistence/entry-survives-crash',
  expected: ['state machine safety', 'commit needs a majority'],
  patches: [
    {
      file: 'raft/server.ts',
      find: '    this.commitIndex = saved.lastIncludedIndex;',
      replace: '    this.commitIndex = this.log.lastIndex;',
    },
    {
      file: 'raft.ts',
      find: '  server.electionTimer.restart();',
      replace: '  server.electionTimer.restart();\n  void applyCommitted(server);',
    },
    {
      file: 'raft.ts',
      find: 'import { startElection }',
      replace: "import { applyCommitted } from './raft/apply.ts';\nimport { startElection }",
    },
  ],
};
