import { expect, test } from 'vitest';
import { buggyReference, inFile } from '../scenario/search/buggy.ts';
import { auditScreen } from './audit-screen.ts';

test('a number that serves as a condition is shown as that number', async () => {
  const bug = inFile('raft/request-vote.ts')(
    'isVoteFree(server, args.candidateId)',
    '(!server.votedFor || server.votedFor === args.candidateId)',
  );
  const { screen, wrong } = await auditScreen(buggyReference(bug), '2A/two-candidates');
  expect(wrong, screen).toEqual([]);
  expect(screen).toContain('server.votedFor = 0');
});

test('a crash shows the object that was undefined', async () => {
  const bug = inFile('raft/leader.ts')(
    'entries.length === 0);\n  if (reply !== undefined && ',
    'entries.length === 0);\n  if (',
  );
  const { screen, wrong } = await auditScreen(buggyReference(bug), '2A/re-election');
  expect(wrong, screen).toEqual([]);
  expect(screen).toMatch(/^> .*reply.term.*\n.*(\^{5}|reply =) undefined/m);
});
