import { expect, test } from 'vitest';
import { summarise } from '../../../src/failures/explain/summarise.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../src/testkit/lab-test/observed-run/run-record.ts';

/** What a page says about a server that asks for a vote in vain. */
function toldWith(facts: Pick<RecordedStep, 'role'>) {
  const step: RecordedStep = { event: 1, atMs: 300, node: 0, told: 'timer', sends: [0], ...facts };
  const run = new RecordedRun({
    endMs: 400,
    nodes: [0, 1, 2].map((number) => ({ name: `server ${number}`, kind: 'server' })),
    steps: [step],
    messages: [{ from: 0, to: 1, method: 'Raft.RequestVote', args: 0, sent: 1 }],
    texts: ['{"term":1,"candidateId":0,"lastLogIndex":0,"lastLogTerm":0}'],
    faults: [],
    stops: [],
    stacks: [],
  });
  return [summarise(run, [step], []).text, run.statusAt(1, 1).role?.isLeader];
}

test('a run whose roles are known tells that nobody leads', () => {
  expect(toldWith({ role: { term: 1, isLeader: false } })).toEqual(['1 election without a winner · 1 event', false]);
});

test('a run whose roles are unknown says nothing about them', () => {
  expect(toldWith({})).toEqual(['1 event', undefined]);
});
