import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { findSubmission } from '../../../src/languages/find-submission.ts';
import { findIsolation } from '../../../src/runner/execution/isolation.ts';
import { TestRunner } from '../../../src/runner/execution/test-runner.ts';
import { parseToken } from '../../../src/runner/execution/token.ts';
import { hasGo } from '../../go/has-go.ts';

const limits = { memoryMb: 1_024, stepCpuMs: 60_000, cpuS: 600 };
const TOKENS = ['1/wc@1v9', '2C/persist-1@1v9', '3B/snapshot-rpc@1v9'];

/** The runs that somebody looks at have their nodes in a sandbox, so what they note crosses its pipes. */
async function expectSameRuns(folder: string, roots: readonly string[][]): Promise<void> {
  const plannedRuns = TOKENS.map((token) => parseToken(findCourse('2022'), token));
  const entries = plannedRuns.map(({ test: { entry } }) => entry);
  const runnerOf = async (looks: boolean) =>
    new TestRunner({
      submission: await findSubmission(packagePath('reference', folder)).load(entries, { isInstrumented: looks }),
      limits,
      consoleFd: undefined,
      isolation: looks ? findIsolation({ limits, isStrict: false }).isolation : undefined,
    });
  const [plain, looking] = [await runnerOf(false), await runnerOf(true)];
  try {
    for (const [position, plannedRun] of plannedRuns.entries()) {
      const { run, observations } = await looking.run(plannedRun, 'steps');
      expect([run.status, run.digest]).toEqual(['passed', (await plain.run(plannedRun)).run.digest]);
      const names = observations.record?.steps.flatMap(({ changes = [] }) =>
        changes.map(([[root = '']]) => root.slice(1)),
      );
      expect(names).toEqual(expect.arrayContaining(roots[position] ?? []));
    }
  } finally {
    plain.close();
    looking.close();
  }
}

test('looking at statements and variables changes no run in TypeScript', () =>
  expectSameRuns('labs', [['maps'], ['server'], ['server', 'replica']]));

test.skipIf(!hasGo())('looking at statements and variables changes no run in Go', () =>
  expectSameRuns('go', [['c'], ['rf'], ['rf', 'kv', 'ck']]),
);
