import { beforeAll, describe, expect, it } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { definedTests, PARTS } from '../../../src/labs/registry.ts';
import { findSubmission } from '../../../src/languages/find-submission.ts';
import { loadConfig } from '../../../src/runner/config/load-config.ts';
import { findIsolation, requireIsolation } from '../../../src/runner/execution/isolation.ts';
import { runPlan } from '../../../src/runner/execution/run-plan.ts';
import type { FinishedRun } from '../../../src/runner/verdict/run-result.ts';
import type { LabTest } from '../../../src/testkit/lab-test/lab-test.ts';

const config = loadConfig(packagePath());
const SEED = 7;

/** The first test of each part, and one in which servers restart. */
const TESTS = [...PARTS.map(({ name }) => definedTests(name)[0]), definedTests('raft/persistence')[0]].filter(
  (test) => test !== undefined,
);

async function runOn(
  host: 'vm' | 'process' | 'strict',
  tests: readonly LabTest[],
): Promise<Map<string, FinishedRun['run']>> {
  const submission = await findSubmission(packagePath('reference', 'labs'), config).load([
    ...new Set(tests.map(({ entry }) => entry)),
  ]);
  const results = await runPlan({
    submission,
    plannedRuns: tests.map((test) => ({ test, seed: SEED })),
    jobs: 1,
    limits: config.limits,
    consoleFd: undefined,
    isolation:
      host === 'vm' ? undefined : findIsolation({ limits: config.limits, isStrict: host === 'strict' }).isolation,
  });
  return new Map(results.map(({ plannedRun, run }) => [plannedRun.test.id, run]));
}

describe('a run is the same on every host, event for event', () => {
  let onVm: Map<string, FinishedRun['run']>;
  beforeAll(async () => {
    onVm = await runOn('vm', TESTS);
  });

  function expectSame(runs: ReadonlyMap<string, FinishedRun['run']>): void {
    for (const [id, { status, digest, events }] of runs) {
      const expected = onVm.get(id);
      expect([id, status, events, digest]).toEqual([id, 'passed', expected?.events, expected?.digest]);
    }
  }

  it('a process that serves one test after the other: the first of every part', async () => {
    expectSame(await runOn('process', TESTS));
  });

  it('a process for every server: clients, servers and restarts', async () => {
    expectSame(
      await runOn(
        'strict',
        TESTS.filter(({ id }) => /^(1|2C|3A)\//.test(id)),
      ),
    );
  });
});

describe('a weak sandbox', () => {
  const request = { limits: config.limits, isStrict: false };
  const part = {
    part: 'bubblewrap',
    reason: 'it is not installed',
    consequence: 'code gets out',
    remedy: 'install it',
  } as const;

  it('is refused for code that nobody trusts, with what to do', () => {
    const found = { ...findIsolation(request), missing: [part] };
    expect(() => requireIsolation({ ...request, allowWeaker: false }, found)).toThrowErrorMatchingInlineSnapshot(`
      [LabsError: the sandbox for submissions is incomplete on this machine:
        bubblewrap: it is not installed; code gets out]
    `);
    expect(requireIsolation({ ...request, allowWeaker: true }, found)).toBe(found.isolation);
  });
});
