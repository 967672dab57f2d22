import { expect, test } from 'vitest';
import { PaxosWatch } from '../../../../src/testkit/raft/paxos-watch.ts';

const prepare = ['{"n":2,"slot":1}', '{"ok":true,"np":2,"accepted":[]}'];
const decided = ['{"n":2,"slot":0}', '{"ok":true,"np":2}'];
const disguised = [
  ['{"kind":"vote 7","me":0,"body":{"term":2,"index":1}}', '{"entries":[],"term":2,"granted":true}'],
  ['["append",2,0,0]', '{"reply":{"term":2,"success":true,"match":0}}'],
];
const addressed = ['{"from":2,"to":0,"args":{"n":2,"slot":1}}', prepare[1]];
const withTerm = [prepare[0], '{"ok":true,"np":2,"accepted":[],"term":1}'];
const raft = [
  ['{"term":1,"id":0,"lastIndex":0,"lastTerm":0}', '{"term":1,"granted":true,"hints":[]}'],
  ['{"term":1,"id":0,"entries":[]}', '{"term":1,"success":true,"conflicts":[]}'],
  ['{"term":1,"id":0}', '{"term":1,"success":true}'],
];

test.each([
  ['our Paxos', true, [prepare, decided], 'server'],
  ['our Paxos, renamed and wrapped', true, disguised, 'server'],
  ['our Paxos with as many numbers as a RequestVote', false, [addressed, decided], 'server'],
  ['our Paxos with a term in its promise', false, [withTerm, decided], 'server'],
  ['a Raft with lists in its replies', false, raft, 'server'],
  ['a promise alone', false, [prepare, prepare], 'server'],
  ['heartbeats alone', false, [decided, decided], 'server'],
  ['a clerk', false, [prepare, decided], 'clerk'],
])('the messages of %s count as Paxos: %s', (_, isPaxos, exchanges, kind) => {
  const watch = new PaxosWatch();
  const ends = { from: { kind }, to: { kind: 'server' } };
  for (const [args, reply] of exchanges) watch.onReply({ ...ends, args }, reply);
  expect(watch.factsAt({ status: 'passed' })).toEqual(isPaxos ? { passesWithPaxos: true } : {});
  expect(watch.factsAt({ status: 'failed' })).toEqual({});
});
