import { expect, test } from 'vitest';
import { accept, checkOperations, linearizationOf, queueModel, validateLinearization } from '../src/index.ts';
import { plantedHistory, queue, register, type Workload } from './planted-histories.ts';
import { holds, seeds } from './property.ts';
import { searched } from './searched.ts';

test.each<[string, Workload]>([
  ['a queue of distinct items', queue],
  ['a register without swaps', register],
])('the direct test agrees with the search: %s', async (name, workload) => {
  const { model } = workload;
  const outcomes = { ok: 0, illegal: 0, unknown: 0 };
  await holds(name, seeds, 20_000, (seed) => {
    const operations = plantedHistory(workload, ['lost', 'doubled', 'stale', 'rolled back', 'early'], seed);
    // Without any step of the search, only the direct test can decide.
    const verdict = checkOperations(model, operations, { diagnose: false, maxSteps: 0 });
    const order = linearizationOf(verdict, operations);
    const flaw = order && validateLinearization(model, operations, order);
    expect(flaw ?? verdict.outcome).toBe(checkOperations(searched(model), operations, { diagnose: false }).outcome);
    outcomes[verdict.outcome]++;
  });
  expect(Math.min(outcomes.ok, outcomes.illegal)).toBeGreaterThan((outcomes.ok + outcomes.illegal) / 5);
});

test('a completed dequeue with an unknown output has taken effect', async () => {
  await holds('unknown outputs', seeds, 1_000, (seed) => {
    const operations = plantedHistory(queue, ['unseen', 'doubled', 'rolled back'], seed);
    const [direct, bySearch] = [queueModel, searched(queueModel)].map(
      (model) => checkOperations(model, operations, { diagnose: false }).outcome,
    );
    expect(direct).toBe(bySearch);
  });
});

test('the witness of a queue keeps the pending dequeue that may have taken an item', () => {
  const enqueue = (item: number) =>
    ({ clientId: 1, input: { op: 'enqueue', item }, callAt: item, returnAt: item }) as const;
  const pending = { clientId: 2, input: { op: 'dequeue' }, callAt: 4 } as const;
  const history = [enqueue(1), enqueue(2), enqueue(3), pending, { ...pending, output: null, returnAt: 5 }];
  expect(checkOperations(queueModel, history).witness).toEqual([0, 1, 3, 4]);
});

test('a copy of a model is judged by its own rules', () => {
  const times = { clientId: 1, callAt: 0, returnAt: 1 };
  const dequeue = { ...times, input: { op: 'dequeue' }, output: 7 } as const;
  const read = { ...times, input: { op: 'read' }, output: { value: 7 } } as const;
  expect(checkOperations({ ...queueModel, init: () => [7] }, [dequeue]).outcome).toBe('ok');
  expect(checkOperations({ ...queueModel, step: accept }, [dequeue]).outcome).toBe('ok');
  expect(checkOperations({ ...register.model, init: () => 7 }, [read]).outcome).toBe('ok');
  expect(checkOperations({ ...register.model, step: accept }, [read]).outcome).toBe('ok');
});
