import { expect, test } from 'vitest';
import { definedTest } from '../../../../src/labs/registry.ts';
import { findSubmission } from '../../../../src/languages/find-submission.ts';
import { readBundle } from '../../../../src/runner/submission/read-bundle.ts';
import { isRefuted } from '../../../../src/testkit/lab-test/observations/observation.ts';
import { changedReference } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';
import { observeWhole } from '../../../play-whole.ts';

/** What the checks see of a changed worker in some tests, each with the record of its run. */
async function seenWith(changes: readonly [string, string, ...string[]], names: readonly string[]) {
  const tests = names.map((name) => definedTest(`mapreduce/${name}`));
  const { bundleFiles } = await findSubmission(changedReference({ 'mr/worker.go': changes })).load([tests[0].entry]);
  const seen = [];
  for (const labTest of tests) {
    const { run, observations } = await observeWhole(
      readBundle(bundleFiles.mapreduce),
      { test: labTest, seed: 1 },
      'events',
    );
    for (const claim of [run.failure ?? [], run.findings ?? []].flat())
      seen.push({ claim, record: observations.record });
  }
  return seen;
}

test.skipIf(!hasGo())('a record tells what a file holds that Go has written line by line', async () => {
  const changes = ['number := 0;', 'number := 1;', 'content(w)', 'content(file)'] as const;
  const [{ claim, record }] = await seenWith(changes, ['indexer']);
  const { observation } = claim;
  expect(observation.kind).toBe('wrong-output');
  expect(isRefuted(claim, record)).toBe(false);
  const output = { ...observation.output, lines: observation.output.lines + 1 };
  expect(isRefuted({ ...claim, observation: { ...observation, output } }, record)).toBe(true);
});

test.skipIf(!hasGo())(
  'no verifier refutes what is seen of a worker in Go that writes in place, and panics in the end',
  async () => {
    const changes = [
      'os.CreateTemp(".", "tmp-"+name+"-")',
      'os.Create(name)',
      'default:\n\t\t\treturn',
      'default:\n\t\t\tpanic("no task")',
    ] as const;
    const seen = await seenWith(changes, ['indexer', 'straggler', 'late-report']);
    expect(seen.map(({ claim }) => claim.observation?.kind)).toEqual(
      expect.arrayContaining(['late-crash', 'file-changed']),
    );
    expect(seen.filter(({ claim, record }) => isRefuted(claim, record)).map(({ claim }) => claim.observation)).toEqual(
      [],
    );
  },
);
