import { expect, test } from 'vitest';
import type { CodeOfRun } from '../../../src/failures/own-code/code-of-run.ts';
import { holdingsOf } from '../../../src/failures/trail/holdings.ts';
import { divergencesOf } from '../../../src/failures/trail/replicas.ts';
import type { Change } from '../../../src/harness/nodes/variables/changes.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../src/testkit/lab-test/observed-run/run-record.ts';

function runOf(parts: readonly Partial<RecordedStep>[], texts: string[] = []): RecordedRun {
  const steps = parts.map((part, at): RecordedStep => ({ event: at + 1, atMs: at, node: 0, told: 'timer', ...part }));
  const nodes = [0, 1].map((id) => ({ name: `server ${id}`, kind: 'server' as const }));
  return new RecordedRun({ endMs: 9, nodes, steps, texts, messages: [], faults: [], stops: [], stacks: [], code: {} });
}

test('an element is gone when its list is cut before it', () => {
  const changes: Change[] = [
    [['.list'], { kind: 'list', keys: [], items: ['1'] }, 0],
    [['.list', '[1]'], '2', 0],
    [['.list', '[2]'], '3', 0],
    [['.list', '[0]'], null, 0],
  ];
  const run = runOf(changes.map((change) => ({ changes: [change] })));
  const code = { variables: { shown: (change: Change) => change } } as CodeOfRun;
  expect(holdingsOf(run, code, [['.list', '[2]']]).map(({ after }) => after)).toEqual(['3', undefined]);
});

test('a leader whose service executes an entry late has not diverged', () => {
  const applying = (index: number) => ({ told: 'rpc', applies: [{ index, command: 0 }] });
  const storing = (value: string, site = 7) => ({ changes: [[['.value'], value, site]] });
  const divergencesWith = (lateSite: number) =>
    divergencesOf(
      runOf([
        { node: 0, told: 'boot', role: { term: 1, isLeader: true } },
        { node: 1, told: 'boot' },
        { node: 1, ...applying(1), ...storing('1') },
        { node: 1, ...applying(2), ...storing('2') },
        applying(1),
        applying(2),
        storing('2', lateSite),
      ]),
      [['.value']],
    );
  expect(divergencesWith(7)).toEqual([]);
  // This statement executes no entries, so the leader has changed its state outside the log.
  expect(divergencesWith(8)).toMatchObject([{ index: 1, odd: { node: 0 } }]);
});
