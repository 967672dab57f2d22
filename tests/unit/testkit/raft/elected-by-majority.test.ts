import { expect, test } from 'vitest';
import { ElectedByMajority } from '../../../../src/testkit/raft/invariants/elected-by-majority.ts';
import { RaftEvents, verdict, voteArgs } from './raft-events.ts';

const group = () => new RaftEvents((events) => new ElectedByMajority(events, 5, events.reader), 5);

/** Lets a server ask others for their vote in a term. */
function ask(events: RaftEvents, candidate: number, term: number, voters: readonly number[], more: object = {}) {
  return voters.map((voter) => events.ask(candidate, voter, 'RequestVote', { ...voteArgs(term, candidate), ...more }));
}

function grant(events: RaftEvents, requests: ReturnType<typeof ask>, reply: object = { term: 1, voteGranted: true }) {
  for (const request of requests) events.reply(request, reply);
}

test('a leader has the votes of a majority, its own among them, whatever term the replies name', () => {
  const events = group();
  expect(
    verdict(() => {
      grant(events, ask(events, 0, 1, [1, 2]));
      events.role(0, 1, true);
      grant(events, ask(events, 3, 2, [4, 1]), { term: 1, voteGranted: true });
      events.role(3, 2, true);
    }),
  ).toBe('legal');
});

test('votes of an earlier term are none, and two of one server are one', () => {
  const events = group();
  const earlier = ask(events, 0, 1, [1]);
  grant(events, ask(events, 0, 2, [2, 2]));
  grant(events, earlier);
  expect(verdict(() => events.role(0, 2, true))).toMatchInlineSnapshot(`
    {
      "actual": "only server 2 and server 0 itself voted for server 0 in that term",
      "expected": "votes from a majority of the servers, all cast in term 2",
      "message": "server 0 became leader of term 2 with 2 of 5 votes",
      "property": "leader needs a majority",
    }
  `);
});

test('votes count also when the server asks once more for those of an earlier term', () => {
  const events = group();
  const requests = ask(events, 0, 2, [1, 2]);
  ask(events, 0, 1, [3]);
  grant(events, requests);
  expect(verdict(() => events.role(0, 2, true))).toBe('legal');
});

test('a server that has not asked in a term does not lead in it', () => {
  const events = group();
  grant(events, ask(events, 0, 1, [1, 2]));
  expect(verdict(() => events.role(0, 2, true))).toMatchInlineSnapshot(`
    {
      "actual": "no other server voted for it in that term",
      "expected": "votes from a majority of the servers, all cast in term 2",
      "message": "server 0 became leader of term 2 without being elected",
      "property": "leader needs a majority",
    }
  `);
});

test('a group that asks or answers in words of its own is not judged', () => {
  const flagged = group();
  const renamed = group();
  expect(
    verdict(() => {
      flagged.role(4, 1, true);
      grant(flagged, ask(flagged, 0, 2, [1], { isPreVote: true }));
      grant(flagged, ask(flagged, 0, 2, [1]));
      flagged.role(0, 2, true);
      grant(renamed, ask(renamed, 0, 1, [1, 2]), { term: 1, granted: true });
      renamed.role(0, 1, true);
    }),
  ).toBe('legal');
});
