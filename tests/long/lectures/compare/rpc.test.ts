import { expect, test } from 'vitest';
import { runUnderPlan } from './run-under-plan.ts';

test('a server that has lost power still knows its data, and which requests it has executed', async () => {
  const plan = { workload: 'write-heavy', topology: 'rack', faults: 'power-cut', seed: 1, requests: 600 };
  const { claims, verdict, reason, operations } = await runUnderPlan('at-most-once', plan);
  expect({ claims, verdict, reason }).toEqual({ claims: ['linearizability'], verdict: 'ok', reason: null });
  expect(operations).toBeGreaterThan(500);
});

test('best-effort RPC appends records twice, and the checker tells which', async () => {
  const plan = { workload: 'records', topology: 'rack', faults: 'late-copies', seed: 1, requests: 600 };
  const { claims, reason } = await runUnderPlan('best-effort', plan);
  expect(claims).toEqual([]);
  expect(reason).toMatch(
    /^with its assumptions violated, linearizability is lost: append .* took effect more than once/,
  );
});
