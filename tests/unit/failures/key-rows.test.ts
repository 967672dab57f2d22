import { expect, test } from 'vitest';
import { Explanation } from '../../../src/failures/explain/explanation.ts';
import { wordsOf } from '../../../src/failures/explain/key-rows.ts';
import { describeFaults } from '../../../src/failures/waits/hang-table.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';

function runWith(facts = {}) {
  const steps = [{ event: 1, atMs: 1, node: 0, told: 'timer', ...facts }];
  const nodes = [{ name: 'server 0', kind: 'server' }];
  return new RecordedRun({ endMs: 9, nodes, steps, texts: ['"x"'], messages: [], faults: [], stops: [], stacks: [] });
}
const applying = (...indices) => ({ applies: indices.map((index) => ({ index, command: 0 })) });
const acting = (kind) => ({ keyEvent: { action: { kind }, text: 'any words' } });

test.each([
  ['one applied entry', { step: applying(1) }, 'apply'],
  ['several applied entries', { step: applying(1, 2) }, undefined],
  ['a write of a file', acting('writes-in-place'), 'file'],
  ['a file that a rename may have made', acting('writes-file'), undefined],
  ['a request', { touch: { event: 1, text: 'any words', topic: 'request' } }, 'request'],
])('the topic of a row about %s does not depend on its words', (_, { step, keyEvent, touch }, topic) => {
  const run = runWith(step);
  const explanation = { run, keyEvents: [keyEvent], followed: { touches: touch ? [touch] : [] } };
  expect(wordsOf(explanation, { kind: 'step', moment: 1, step: run.step(1), keyEvent: 0 }).topic).toBe(topic);
});

test('a fault of server 10 is not taken for one of server 1', () => {
  const faults = [10, 1].map((node) => ({ text: `server ${node} is paused`, nodes: [node] }));
  expect(describeFaults(faults, [1])).toBe('server 1 is paused; server 10 is paused');
});

test.each([
  ['too little has happened', undefined, []],
  ['its events are used up', 'event-limit', [1]],
])('the key events of a run without a verdict if %s', (_, cause, events) => {
  const failure = { kind: 'vacuous', cause, property: 'enough happened', event: 1, evidence: [] };
  expect(new Explanation(runWith(), failure).keyEvents.map(({ event }) => event)).toEqual(events);
});
