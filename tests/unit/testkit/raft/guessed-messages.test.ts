import { expect, test } from 'vitest';
import { known } from '../../../../src/base/assert.ts';
import { answerTo } from '../../../../src/testkit/raft/messages/call.ts';
import type { Message } from '../../../../src/testkit/raft/messages/message.ts';
import { MessageReader } from '../../../../src/testkit/raft/messages/message-reader.ts';
import type { Step } from '../../../../src/testkit/raft/messages/step.ts';

const QUIET: Step = {
  event: 0,
  atMs: 0,
  node: 0,
  isBoot: false,
  isCut: false,
  arrived: undefined,
  returned: undefined,
  sends: [],
  replies: [],
  applies: [],
  installs: [],
  commands: [],
  role: undefined,
  saved: undefined,
  snapshot: undefined,
  taken: undefined,
  shortensLog: false,
};

/** The reading of a denied vote, after a candidate has twice become leader in the step in which one arrived. */
function isReadAsGranted(mayBeLate: boolean): boolean | undefined {
  const reader = new MessageReader([0, 1, 2]);
  const denials = [1, 2].map((term): Message => {
    const args = JSON.stringify({ term, candidateId: 0, lastLogIndex: 0, lastLogTerm: 0 });
    const denial = { from: 0, to: 1, method: 'Raft.RequestVote', args, reply: `{"term":${term},"voteGranted":false}` };
    reader.learnFromStep({ ...QUIET, role: { term, isLeader: false }, sends: [denial] });
    reader.learnFromStep({ ...QUIET, role: { term, isLeader: true }, returned: denial, mayBeLate });
    return denial;
  });
  return answerTo(known(reader.read(known(denials[0], 'denial'), 'guessed'), 'call')).isAccepted;
}

test('a reply counts as a yes if its receiver becomes leader, unless a held goroutine may have counted an earlier one', () => {
  expect([isReadAsGranted(false), isReadAsGranted(true)]).toEqual([true, undefined]);
});

test('a candidate’s id is not mistaken for its term if it asks for votes before it has reported that term', () => {
  const reader = new MessageReader([0, 1, 2]);
  const requestOf = (from: number): Message => {
    const args = JSON.stringify({ term: 1, candidateId: from, lastLogIndex: 0, lastLogTerm: 0 });
    return { from, to: 2, method: 'Raft.RequestVote', args };
  };
  reader.learnFromStep({ ...QUIET, node: 1, role: { term: 1, isLeader: false }, sends: [requestOf(1)] });
  reader.learnFromStep({ ...QUIET, node: 0, sends: [requestOf(0)] });
  expect(reader.read(requestOf(0), 'guessed')?.names.term).toBe('term');
});

/** Lets a leader send requests, each after it has applied the entries up to the request's `commit`. */
function lead(reader: MessageReader, node: number, term: number, requests: readonly object[]): Message[] {
  return requests.map((fields) => {
    const message = { from: node, to: 0, method: 'Append', args: JSON.stringify(fields) };
    const applies = fields.commit > 0 ? [fields.commit] : [];
    reader.learnFromStep({ ...QUIET, node, role: { term, isLeader: true }, applies, sends: [message] });
    return message;
  });
}

test('without leaderId, the prevTerm of server 1 in term 1 is not mistaken for its id', () => {
  const readIn = () => {
    const reader = new MessageReader([0, 1, 2]);
    const requests = [0, 1, 1, 1, 1, 1, 1, 1, 1, 1, 2].map((index) => ({
      term: 1,
      prevIndex: index,
      prevTerm: Math.min(index, 1),
      entries: [],
      commit: index,
    }));
    return reader.read(known(lead(reader, 1, 1, requests).at(-1), 'request'), 'guessed');
  };
  expect(readIn()).toMatchObject({ index: 2, logTerm: 1, leaderCommit: 2 });
});

test('a request is not read while two fields could be its term, unless they are equal', () => {
  const reader = new MessageReader([0, 1, 2]);
  const heartbeat = (id: number, term: number) => ({ a: id, b: term, c: 0, d: 0, e: [], f: 0 });
  const [first] = lead(reader, 1, 1, [heartbeat(1, 1)]);
  const later = { from: 2, to: 0, method: 'Append', args: JSON.stringify(heartbeat(2, 3)) };
  expect([reader.read(first, 'guessed')?.term, reader.read(later, 'guessed')?.term]).toEqual([1, undefined]);
  lead(reader, 2, 3, [heartbeat(2, 3)]);
  expect(reader.read(later, 'guessed')?.term).toBe(3);
});
