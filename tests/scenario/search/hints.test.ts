import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { hintFor } from '../../../src/failures/diagnose/hints/hint-for.ts';
import { loadLabBugs } from '../../../src/selfcheck/load-lab-bugs.ts';
import { runBug, symptomsOf } from '../../../src/selfcheck/observe-bug.ts';
import type { LabBug } from '../../../src/selfcheck/planted-bug.ts';

/** A seed from which no hints were made. */
const SEED = 11;

test('a planted bug is recognised by how the tests of its part end with another seed', async () => {
  const bug = (await loadLabBugs()).find(({ id }) => id === 'R21') as LabBug;
  const results = await runBug(bug, { config: loadConfig(packagePath()), seed: SEED, jobs: 2 });
  const { failures } = symptomsOf(bug, results);
  expect(failures[bug.scenario]).toBe(
    'state machine safety: servers disagree about index N: a committed entry was replaced',
  );
  const failed = results.filter(({ run }) => run.failure !== null);
  expect(failed.length).toBeGreaterThan(0);
  for (const result of failed) {
    expect(hintFor(result, results, { hints: 'scenario' })).toContain(`a planted bug: ${bug.hint}\ntest for this bug`);
    expect(hintFor(result, results, { hints: 'rule' }) ?? '').not.toContain(bug.hint);
  }
});
