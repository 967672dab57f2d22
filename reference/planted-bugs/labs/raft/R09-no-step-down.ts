import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R09: LabBug = {
  id: 'R09',
  name: 'no-step-down',
  part: 'raft/election',
  bug: 'A higher term is adopted, but the server keeps its role.',
  rule: 'Figure 2, All Servers: if an RPC contains a higher term, convert to follower',
  scenario: 'raft/election/re-election',
  expected: ['election safety', 'leader election', 'leader needs a majority', 'term stability'],
  patches: [
    {
      file: 'raft/roles.ts',
      find: '  if (term > server.currentTerm) adoptTerm(server, term);\n  const wasLeader',
      replace: '  if (term > server.currentTerm) {\n    adoptTerm(server, term);\n    return;\n  }\n  const wasLeader',
    },
  ],
};
