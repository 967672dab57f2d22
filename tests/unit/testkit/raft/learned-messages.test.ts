import { describe, expect, test } from 'vitest';
import type { Rpc } from '../../../../src/harness/network/rpc.ts';
import { type Observer, ObserverList } from '../../../../src/harness/observer.ts';
import { ElectedByMajority } from '../../../../src/testkit/raft/invariants/elected-by-majority.ts';
import { OneSender } from '../../../../src/testkit/raft/invariants/one-sender.ts';
import { PersistBeforeReply } from '../../../../src/testkit/raft/invariants/persist-before-reply.ts';
import { TermMonotonic } from '../../../../src/testkit/raft/invariants/term-monotonic.ts';
import { VoteOnce } from '../../../../src/testkit/raft/invariants/vote-once.ts';
import { MessageWatch } from '../../../../src/testkit/raft/messages/message-watch.ts';
import { RaftEvents, verdict, voteArgs } from './raft-events.ts';

/** A way to say yes or no. `index` is that of the last entry that the server has. */
type Answer = (isYes: boolean, term: number, index: number) => unknown;

const FLAG: Answer = (isYes, term) => ({ a: term, b: isYes });
const ANSWERS: [string, Answer][] = [
  ['a flag', FLAG],
  ['a flag that means no', (isYes, term) => ({ a: term, b: !isYes })],
  ['a bare boolean', (isYes) => isYes],
  ['a word', (isYes, term) => ({ a: term, b: isYes ? 'fine' : 'never' })],
  ['a code', (isYes, term) => ({ a: term, b: isYes ? 1 : 2 })],
  ['a code beside a flag that never changes', (isYes, term) => ({ a: term, b: isYes ? 1 : 2, c: true })],
  ['a nested flag', (isYes, term) => ({ a: { b: term, c: isYes } })],
];

/** Three servers with meaningless names in their messages, and all invariants. */
class Group {
  readonly #observers = new ObserverList();
  readonly events = new RaftEvents(() => ({}));
  readonly #answer: Answer;
  #saves = 0;

  constructor(answer: Answer) {
    this.#answer = answer;
    const { events } = this;
    const watch = new MessageWatch(events, events.servers);
    const { reader } = watch;
    const all: Observer[] = [
      watch,
      new VoteOnce(events, events.elections, reader),
      new ElectedByMajority(events, 3, reader),
      new OneSender(events, reader),
      new TermMonotonic(events, reader),
      new PersistBeforeReply(events, events.elections, events.servers, reader),
    ];
    for (const observer of all) this.#observers.add(observer);
    for (const id of [0, 1, 2]) this.#step(id, 0);
  }

  /** Sends a request to both other servers. @returns the requests by their receivers. */
  send(from: number, term: number, method: string, args: object, isLeader = false): Rpc[] {
    const requests = [0, 1, 2].map((to) => this.events.request(from, to, method, args));
    this.#save(from);
    for (const rpc of requests) if (rpc.to !== rpc.from) this.#observers.onSend?.(rpc);
    this.#step(from, term, isLeader);
    return requests;
  }

  campaign(from: number, term: number): Rpc[] {
    return this.send(from, term, 'P', { w: from, x: 0, y: term, z: 0 });
  }

  answer(rpc: Rpc, term: number, isYes: boolean, { saves = isYes, index = 0 } = {}): void {
    this.#observers.onArrival?.(rpc);
    if (saves) this.#save(rpc.to.id);
    this.#observers.onReply?.(rpc, JSON.stringify(this.#answer(isYes, term, index)));
    this.#step(rpc.to.id, term);
  }

  win(id: number, term: number): void {
    this.send(id, term, 'Q', { v: term, w: 0, x: [] }, true);
  }

  elect(id: number, term: number): void {
    this.answer(this.campaign(id, term)[(id + 1) % 3], term, true);
    this.win(id, term);
  }

  /** Server 0 gets a command, and sends it. */
  start(index: number, term: number, { isAsInPaper = false } = {}): Rpc[] {
    const command = `command ${index}`;
    const result = JSON.stringify({ index, term, isLeader: true });
    this.#observers.onReturn?.(this.events.server(0), 'start', JSON.stringify([command]), result);
    const named = { term, prevLogIndex: index - 1, entries: [{ command, term }], leaderCommit: 0 };
    if (isAsInPaper) return this.send(0, term, 'AppendEntries', named, true);
    return this.send(0, term, 'Q', { v: term, w: index - 1, x: [{ s: command, t: term }] }, true);
  }

  /** Both followers store and apply a command. */
  commit(index: number, term: number): void {
    for (const rpc of this.start(index, term).slice(1)) {
      this.answer(rpc, term, true, { index });
      this.apply(rpc.to.id, index);
    }
  }

  apply(id: number, index: number): void {
    this.#observers.onApply?.(this.events.server(id), index, `"command ${index}"`, 0);
  }

  restart(id: number, term: number): void {
    this.events.restart(id);
    this.#observers.onBoot?.(this.events.server(id));
    this.#step(id, term);
  }

  #save(id: number): void {
    this.#observers.onPersist?.(this.events.server(id), `state ${++this.#saves}`, undefined);
  }

  #step(id: number, term: number, isLeader = false): void {
    const node = this.events.server(id);
    this.#observers.onRole?.(node, term, isLeader);
    this.events.elections.onRole(node, term, isLeader);
    this.#observers.onStepEnd?.(node, undefined);
    this.events.event++;
  }
}

function complaintOf(answer: Answer, play: (group: Group) => void): string {
  const result = verdict(() => play(new Group(answer)));
  return result === 'legal' ? result : result.message;
}

describe.each(ANSWERS)('if the answer is %s', (_, answer) => {
  test('a second vote in a term is noticed, and a refusal is none', () => {
    const secondAnswer = (isYes: boolean) =>
      complaintOf(answer, (group) => {
        group.elect(0, 1);
        const [first, second] = [group.campaign(0, 2), group.campaign(1, 2)];
        group.answer(second[2], 2, isYes, { saves: true });
        group.answer(first[2], 2, true);
        group.win(0, 2);
      });
    expect([secondAnswer(true), secondAnswer(false)]).toEqual(['server 2 voted for two candidates in term 2', 'legal']);
  });

  test('an unsaved entry is noticed, even before the first success is known, and a refusal needs no saving', () => {
    const unsavedAnswer = (isYes: boolean) =>
      complaintOf(answer, (group) => {
        group.elect(0, 2);
        group.answer(group.start(1, 2)[2], 2, isYes, { saves: false });
        for (const index of [2, 3]) group.commit(index, 2);
      });
    expect([unsavedAnswer(true), unsavedAnswer(false)]).toEqual([
      'server 2 replied before it persisted the entry at index 1',
      'legal',
    ]);
  });
});

describe('if only the RPC lacks the name of the paper', () => {
  /** Two candidates of the first term ask each other and server 2, and everybody says yes. */
  const firstElection = (then: (group: Group, ask: (id: number, method: string) => Rpc[]) => void) =>
    complaintOf(
      (voteGranted, term) => ({ term, voteGranted }),
      (group) => {
        const ask = (id: number, method: string) => group.send(id, 1, method, voteArgs(1, id));
        const [first, second] = [ask(0, 'P'), ask(1, 'P')];
        for (const rpc of [first[1], second[0], first[2], second[2]]) group.answer(rpc, 1, true);
        then(group, ask);
      },
    );

  test('a second vote is noticed in the first election', () => {
    expect(firstElection((group) => group.win(0, 1))).toBe('server 2 voted for two candidates in term 1');
  });

  test('two pre-votes with the same fields are no votes', () => {
    const complaint = firstElection((group, ask) => {
      group.answer(ask(0, 'R')[2], 1, true);
      group.win(0, 1);
    });
    expect(complaint).toBe('legal');
  });
});

test('a reply that names the earlier candidate is no vote for its rival', () => {
  expect(
    complaintOf(
      (_, term) => ({ a: term, b: 0 }),
      (group) => {
        for (const term of [2, 3]) group.elect(0, term);
        const [first, second] = [group.campaign(0, 4), group.campaign(1, 4)];
        group.answer(first[2], 4, true);
        group.answer(second[2], 4, false);
        group.win(0, 4);
      },
    ),
  ).toBe('legal');
});

test('a refusal in the words of the paper does not become a success when its entry is applied later', () => {
  expect(
    complaintOf(
      (success, term) => ({ term, success }),
      (group) => {
        group.elect(0, 3);
        const requests = [1, 2].map((index) => group.start(index, 3, { isAsInPaper: true })[2]);
        for (const rpc of requests) group.answer(rpc, 3, false);
        const [, other] = group.start(3, 3, { isAsInPaper: true });
        for (const rpc of [other, ...requests]) group.answer(rpc, 3, true);
        for (const index of [1, 2]) group.apply(2, index);
      },
    ),
  ).toBe('legal');
});

test('an unsaved vote is noticed when it has won the election', () => {
  expect(
    complaintOf(FLAG, (group) => {
      group.answer(group.campaign(0, 1)[1], 1, true, { saves: false });
      group.win(0, 1);
    }),
  ).toBe('server 1 replied before it persisted its vote for candidate 0 in term 1');
});

test('a vote need not be saved again for the copy of a request that could not be read at first', () => {
  expect(
    complaintOf(FLAG, (group) => {
      // Its sender has crashed before the end of its step.
      const request = group.events.request(2, 1, 'P', { w: 2, x: 0, y: 1, z: 0 });
      group.answer(request, 1, true);
      group.campaign(0, 1);
      group.answer(request, 1, true, { saves: false });
      group.elect(0, 2);
    }),
  ).toBe('legal');
});

test('an entry that came alone need not be saved again when it comes in a list', () => {
  expect(
    complaintOf(FLAG, (group) => {
      group.elect(0, 1);
      for (const index of [1, 2]) group.commit(index, 1);
      const inList = group.start(3, 1);
      group.answer(group.send(0, 1, 'T', { v: 1, w: 2, x: { s: 'command 3', t: 1 } }, true)[2], 1, true);
      group.answer(inList[2], 1, true, { saves: false });
    }),
  ).toBe('legal');
});

test('a refusal does not count towards a majority', () => {
  expect(
    complaintOf(FLAG, (group) => {
      group.elect(0, 1);
      group.answer(group.campaign(1, 2)[2], 2, false);
      group.win(1, 2);
    }),
  ).toBe('server 1 became leader of term 2 without being elected');
});

test('a term that a server has told others must survive its crash', () => {
  expect(
    complaintOf(FLAG, (group) => {
      group.elect(0, 1);
      group.campaign(2, 4);
      group.restart(2, 1);
    }),
  ).toBe('server 2 went back from term 4 to term 1');
});

test('only the leader sends a leader’s requests', () => {
  expect(
    complaintOf(FLAG, (group) => {
      group.elect(0, 1);
      for (const from of [0, 1]) group.send(from, 1, 'Q', { v: 1, w: 0, x: [] }, from === 0);
    }),
  ).toBe('two servers act as the leader of term 1');
});

test.each([
  ['a method of its own', (from: number, term: number) => ['R', { w: from, x: 0, y: term, z: 0 }], {}],
  ['a flag', (from: number, term: number) => ['P', { w: from, x: 0, y: term, z: 0, k: true }], { k: false }],
  ['a number', (from: number, term: number) => ['P', { w: from, x: 0, y: term, z: 0, k: 7 }], { k: 8 }],
])('a pre-vote with %s is no vote', (_, preVote, mark) => {
  expect(
    complaintOf(FLAG, (group) => {
      for (const term of [1, 2]) {
        for (const from of [1, 0]) {
          const requests = group.send(from, term - 1, ...preVote(from, term));
          group.answer(requests[2], term - 1, true, { saves: false });
        }
        group.answer(group.send(0, term, 'P', { w: 0, x: 0, y: term, z: 0, ...mark })[1], term, true);
        group.win(0, term);
      }
    }),
  ).toBe('legal');
});

test('a reply that only confirms the receipt is no vote, if the answer is a request of its own', () => {
  expect(
    complaintOf(
      () => ({ a: true }),
      (group) => {
        const [first, second] = [group.campaign(0, 1), group.campaign(1, 1)];
        for (const requests of [first, second]) group.answer(requests[2], 1, true, { saves: false });
        group.answer(group.send(2, 1, 'S', { y: 1, g: true })[0], 1, true, { saves: false });
        group.win(0, 1);
      },
    ),
  ).toBe('legal');
});

test('a reply acknowledges only the entries up to the index that it gives', () => {
  const withIndex = (index: number) =>
    complaintOf(
      (_, term, last) => ({ a: term, b: true, c: last }),
      (group) => {
        group.elect(0, 1);
        for (const each of [1, 2]) group.commit(each, 1);
        group.answer(group.start(3, 1)[2], 1, true, { saves: false, index });
      },
    );
  expect([withIndex(3), withIndex(2)]).toEqual(['server 2 replied before it persisted the entry at index 3', 'legal']);
});
