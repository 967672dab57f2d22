import { expect, test } from 'vitest';
import { checkClaim, claimsAbout } from '../../../../src/lectures/compare/claims.ts';
import type { Measured } from '../../../../src/lectures/compare/measurements.ts';
import { kvraft } from '../../../../src/lectures/compare/systems/kvraft.ts';
import { bank } from '../../../../src/lectures/compare/workloads/bank.ts';
import { records } from '../../../../src/lectures/compare/workloads/records.ts';
import type { DoneAccess } from '../../../../src/sdk/baseline.ts';

function done(client: number, callAtMs: number, access: DoneAccess): Measured {
  const step = access.op === 'call' ? access : { op: 'sync' as const };
  const request = { id: `${client}-${callAtMs}`, steps: [step] };
  return {
    ...{ client, request, dueAtMs: callAtMs, callAtMs, returnAtMs: callAtMs + 1 },
    outcome: { status: 'done', accesses: [access] },
  };
}

const judged = (claim: string, measured: Measured[]) =>
  checkClaim(claim, { setUp: [], measured, finalReads: [] }).outcome;

test('a promise about an object is judged on its calls alone', () => {
  const acquired = (holder: number, callAtMs: number, output: boolean) =>
    done(holder, callAtMs, { op: 'call', object: 'lock', input: { op: 'acquire', holder }, output });
  const read = done(3, 4, { op: 'read', key: 'x', value: 'nobody wrote this' });
  expect(judged('lock', [acquired(1, 0, true), acquired(2, 2, false), read])).toBe('ok');
  expect(judged('lock', [acquired(1, 0, true), acquired(2, 2, true), read])).toBe('illegal');
});

test('a promise counts where the workload has requests that it is about', () => {
  const system = { ...kvraft, claims: ['linearizability', 'record-append', 'convergence', 'lock', 'watches-first'] };
  const locks = { ...records, steps: ['call lock'] as const };
  expect({
    records: claimsAbout(system, records),
    bank: claimsAbout(system, bank),
    locks: claimsAbout(system, locks),
  }).toMatchInlineSnapshot(`
    {
      "bank": [
        "convergence",
      ],
      "locks": [
        "lock",
      ],
      "records": [
        "linearizability",
        "record-append",
        "convergence",
      ],
    }
  `);
});
