import * as fc from 'fast-check';
import { expect } from 'vitest';
import { raftVariables } from '../../../src/failures/trail/raft-variables.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';
import { checkProperty } from '../../property.ts';

/** A service counts the commands that it applies, and takes a snapshot at the last one of each batch. Then some snapshots are received. */
function runOf(batches, received) {
  const texts = [];
  const starts = ['.base', '.count'].map((name) => [[name], '0', -1]);
  const steps = [{ told: 'boot', changes: starts }];
  let index = 0;
  for (const { size, isTrimLate } of batches) {
    for (let left = size; left > 0; left--) steps.push({ told: 'timer', changes: [[['.count'], `${++index}`, -1]] });
    const observes = [{ topic: 'snapshot', value: texts.push(JSON.stringify({ index, length: 2 })) - 1 }];
    Object.assign(steps.at(-1), { observes, persists: [{}] });
    if (isTrimLate) steps.push({ told: 'timer', changes: [] });
    steps.at(-1).changes.push([['.base'], `${index}`, -1]);
  }
  for (const trace of received)
    steps.push({ told: 'rpc', ...trace, changes: ['.base', '.count'].map((name) => [[name], `${++index}`, -1]) });
  return new RecordedRun({
    nodes: [{ name: 'server 0', kind: 'server' }],
    steps: steps.map((step, at) => ({ ...step, event: at + 1, atMs: at, node: 0 })),
    texts,
    messages: [],
    faults: [],
    stops: [],
    code: {},
  });
}

const batch = fc.record({ size: fc.integer({ min: 2, max: 5 }), isTrimLate: fc.boolean() });
const trace = fc.constantFrom({ persists: [{ snapshot: 0 }] }, { installs: [{ index: 99, snapshot: 0 }] });

checkProperty(
  'a counter that equals the index of each snapshot is not mistaken for that index',
  fc.property(fc.array(batch, { minLength: 1, maxLength: 8 }), fc.array(trace), (batches, received) => {
    const inTime = batches.filter(({ isTrimLate }) => !isTrimLate);
    const expected = inTime.length * 3 >= batches.length ? ['.base'] : undefined;
    expect(raftVariables(runOf(batches, received)).snapshotIndex).toEqual(expected);
  }),
);
