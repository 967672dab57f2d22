import { expect, test } from 'vitest';
import type { Rpc } from '../../../../src/harness/network/rpc.ts';
import type { ReadingCertainty } from '../../../../src/testkit/raft/messages/call.ts';
import { messageOf } from '../../../../src/testkit/raft/messages/message.ts';
import { MessageWatch } from '../../../../src/testkit/raft/messages/message-watch.ts';
import { appendArgs, RaftEvents, voteArgs } from './raft-events.ts';

type Request = readonly [method: string, args: object];

const TERM = 4;
const VOTE: Request = ['P', { w: 0, x: TERM, y: 0, z: 0 }];
const HEARTBEAT: Request = ['Q', { v: TERM, w: 0, x: [] }];

/** Server 0 and the reader of its group, at some stage of an election in which no name is the paper's. */
function groupAfter(stage: 'start' | 'campaign' | 'victory') {
  const events = new RaftEvents(() => ({}));
  const watch = new MessageWatch(events, events.servers);
  const request = ([method, args]: Request): Rpc => events.request(0, 1, method, args);
  const step = (term: number, isLeader: boolean, sent?: Rpc) => {
    if (sent !== undefined) watch.onSend(sent);
    watch.onRole(events.server(0), term, isLeader);
    watch.onStepEnd(events.server(0));
  };
  step(0, false);
  if (stage !== 'start') step(TERM, false, request(VOTE));
  if (stage === 'victory') {
    watch.onReply(request(VOTE), JSON.stringify({ a: TERM, b: true }));
    step(TERM, true, request(HEARTBEAT));
  }
  return { reader: watch.reader, request };
}

test.each([
  ['a RequestVote of the paper', 'start', ['Raft.RequestVote', voteArgs(TERM, 0)], 'named'],
  ['an AppendEntries of the paper', 'start', ['AppendEntries', appendArgs(TERM, 0, [TERM])], 'named'],
  ['an InstallSnapshot of the paper', 'start', ['InstallSnapshot', { term: TERM, lastIncludedIndex: 9 }], 'named'],
  ['a RequestVote with a further field', 'start', ['RequestVote', { ...voteArgs(TERM, 0), pre: true }], undefined],
  ['an AppendEntries with another name for its term', 'start', ['AppendEntries', { leaderTerm: TERM }], undefined],
  ['a candidate’s request', 'start', VOTE, undefined],
  ['a candidate’s request', 'campaign', VOTE, 'likely'],
  ['a candidate’s request', 'victory', VOTE, 'learned'],
  ['a leader’s request', 'campaign', HEARTBEAT, undefined],
  ['a leader’s request', 'victory', HEARTBEAT, 'learned'],
  ['a leader’s request with a term in which it has not led', 'victory', ['Q', { v: 9, w: 0, x: [] }], 'likely'],
] as const)('the certainty of %s after the %s: %j is %s', (_, stage, sent, certainty) => {
  const { reader, request } = groupAfter(stage);
  const readWith = (needed: ReadingCertainty) => reader.read(messageOf(request(sent)), needed)?.certainty;
  expect({ named: readWith('named'), learned: readWith('learned'), likely: readWith('likely') }).toEqual({
    named: certainty === 'named' ? certainty : undefined,
    learned: certainty === 'likely' ? undefined : certainty,
    likely: certainty,
  });
});

test('a guess is given only to a caller that accepts one', () => {
  const { reader, request } = groupAfter('start');
  const message = messageOf(request(['Ask', { myTerm: TERM, me: 0, lastIndex: 0, lastTerm: 0 }]));
  const quiet = { node: 0, sends: [], replies: [], applies: [], installs: [] };
  reader.learnFromStep({ ...quiet, role: { term: 0, isLeader: false } });
  reader.learnFromStep({ ...quiet, role: { term: TERM, isLeader: false }, sends: [message] });
  expect(reader.read(message, 'guessed')).toMatchObject({ kind: 'vote', certainty: 'guessed', term: TERM, index: 0 });
  expect(reader.read(message, 'likely')).toBeUndefined();
});
