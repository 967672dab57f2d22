import { expect, test } from 'vitest';
import { questionOf } from '../../../src/failures/explain/question-of.ts';
import { sentenceOf } from '../../../src/failures/record/row.ts';
import { promptReplication } from '../../../src/testkit/contract/replicated.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';

const nodes = [{ name: 'server 0', kind: 'server' }];
const run = new RecordedRun({ endMs: 9, nodes, steps: [], texts: [], messages: [], faults: [], stops: [], stacks: [] });
const STEP = { event: 1, node: 0, role: 'consequence', text: 'server 0 gives up' };

/** The failure is frozen, because no explanation may change it. */
const asked = (facts) => questionOf(Object.freeze({ property: 'any', stack: '', evidence: [], ...facts }), { run });

test.each([
  ['a violation of safety', { kind: 'safety' }, 'wrong-value'],
  ['a timeout', { kind: 'liveness' }, 'hang'],
  ['a timeout with slow operations', { kind: 'liveness', isSlow: true }, 'cost'],
  ['an assertion about a value', { kind: 'liveness', cause: 'assertion', evidence: [STEP] }, 'wrong-value'],
  ['an assertion about a client', { kind: 'safety', cause: 'assertion', evidence: [{ ...STEP, client: 1 }] }, 'hang'],
  ['a crash', { kind: 'crash' }, 'crash'],
  ['too many messages', { kind: 'performance' }, 'cost'],
  ['an unmet minimum', { kind: 'vacuous' }, 'too-little'],
  ['a run that was stopped', { kind: 'vacuous', cause: 'repeats' }, 'repeats'],
  ['an error of ours', { kind: 'harness' }, 'other'],
  ['a history that is too hard', { kind: 'safety', cause: 'hard-history' }, undefined],
])('the question of %s', (_, failure, kind) => {
  expect(asked(failure)?.kind).toBe(kind);
});

test('only the time of operations is a question of speed', () => {
  const isSlow = (property: string) => asked({ kind: 'performance', property }).isSlow;
  expect([promptReplication.name, 'few RPCs'].map(isSlow)).toEqual([true, false]);
});

test.each([
  ['with its clause', { ...STEP, clause: 'gives up' }],
  ['from a run folder', STEP],
])('evidence %s names its node once', (_, step) => {
  const [row] = asked({ kind: 'safety', evidence: [step] }).evidence;
  expect([row.text, sentenceOf(run, row)]).toEqual(['gives up', 'server 0 gives up']);
});
