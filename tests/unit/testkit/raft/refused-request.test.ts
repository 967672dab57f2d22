import { expect, test } from 'vitest';
import { refusedRequest } from '../../../../src/testkit/raft/messages/paper-names.ts';

test.each([
  ['Raft.AppendEntries', '{"Term":2,"Success":false,"Conflict":true}', 'AppendEntries'],
  ['Raft.AppendEntries', '{"Term":2,"Success":true,"Conflict":false}', undefined],
  ['Raft.AppendEntries', '{"Term":2,"Ok":true,"Conflict":false}', undefined],
  ['RequestVote', '{"term":2,"yes":false}', 'RequestVote'],
  ['Raft.InstallSnapshot', '{"Success":false}', undefined],
])('the reply to %s with %s refuses %s', (method, reply, refused) => {
  expect(refusedRequest(method, reply)).toBe(refused);
});
