import { expect, test } from 'vitest';
import { lastTryOf } from '../../../src/failures/waits/last-try.ts';
import { silentServer } from '../../../src/failures/waits/silent-server.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';
import { sourcesOf } from './sources-of.ts';

const follows = (term: number) => ({ role: { term, isLeader: false } });
const request = (term: number, id: number) => `{"term":${term},"candidateId":${id},"lastLogIndex":0,"lastLogTerm":0}`;

/** Server 0 starts an election early in a run of 10 s. In its last seconds, server 1 asks it for three votes. */
function runOf({ hasLed = true, isGranted = false, faults = [] }) {
  const late = [2, 3, 4];
  const steps = [
    ...[0, 1, 2].map((node) => ({ node, atMs: 0, told: 'boot', ...follows(0) })),
    { node: 0, atMs: 300, sends: [0], ...follows(1) },
    { node: 0, atMs: 310, role: { term: 1, isLeader: hasLed } },
    { node: 0, atMs: 2_000, ...follows(2) },
    ...late.flatMap((_, at) => [
      { node: 1, atMs: 8_000 + 500 * at, sends: [at + 1], ...follows(at + 3) },
      { node: 0, atMs: 8_001 + 500 * at, told: 'rpc', message: at + 1, replies: [at + 1], ...follows(at + 3) },
    ]),
  ];
  const method = 'Raft.RequestVote';
  return new RecordedRun({
    endMs: 10_000,
    nodes: [0, 1, 2].map((id) => ({ name: `server ${id}`, kind: 'server' })),
    steps: steps.map((step, at) => ({ event: at + 1, told: 'timer', ...step })),
    messages: [
      { from: 0, to: 1, method, args: 0, sent: 4 },
      ...late.map((_, at) => {
        const [sent, arrived] = [7 + 2 * at, 8 + 2 * at];
        return { from: 1, to: 0, method, args: 1 + 2 * at, value: 2 + 2 * at, sent, arrived, replied: arrived };
      }),
    ],
    texts: [
      request(1, 0),
      ...late.flatMap((term) => [request(term + 1, 1), `{"term":${term + 1},"voteGranted":${isGranted}}`]),
    ],
    faults,
    stops: [],
  });
}

const slowClock = { event: 6, atMs: 2_000, kind: 'clock', groups: [[0]], isRepair: false, cutOff: [] };

test.each([
  ['a former leader lacks its timer', {}, 'raft.leader-election/restart-timer'],
  ['any other server resets it wrongly', { hasLed: false }, 'raft.leader-election/reset-timer'],
  ['one that grants its vote is right', { isGranted: true }, undefined],
  ['one with a slow clock is right', { faults: [{ ...slowClock, rate: 0.1 }] }, undefined],
  ['one with a clock of unknown speed is right', { faults: [slowClock] }, undefined],
  [
    'one that is late even by its slow clock is not',
    { hasLed: false, faults: [{ ...slowClock, rate: 0.5 }] },
    'raft.leader-election/reset-timer',
  ],
])('of the servers that start no election, %s', (_, options, rule) => {
  const { node, mistake } = silentServer(runOf(options), [1, 0], 0);
  expect([node, mistake?.rule]).toEqual([0, rule]);
});

const TICKER = `package raft
func (rf *Raft) ticker() {
	for {
		time.Sleep(timeout)
		if rf.isLeader {
			return
		}
		rf.startElection()
	}
}
func (rf *Raft) startElection() {
	rf.term++
	rf.peers[1].Call("Raft.RequestVote", &args, &reply)
}`;

test.each([
  [
    'turns back at the condition after which its goroutine has returned',
    [[1, [5, 6]]],
    { line: 5, hasTurnedBack: true },
  ],
  ['goes all the way if it has never run again', [], { line: 8, hasTurnedBack: false }],
])('the last try of a node %s', (_, later, expected) => {
  const { trace } = sourcesOf(TICKER, [[1, [3, 4]], [1, [5, 8, 12, 13]], ...later]);
  const { execution, hasTurnedBack } = lastTryOf(trace, 0, trace.executionsIn(trace.run.step(2)).at(-1));
  expect({ line: execution.stmt.line, hasTurnedBack }).toEqual(expected);
});
