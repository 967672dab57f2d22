import { expect, it } from 'vitest';
import { LabsError } from '../../../src/base/errors.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { withLostPorts } from '../../../src/cli/ci/base/lost-ports.ts';
import { temporaryTree } from '../../../src/cli/ci/base/tree.ts';
import { makePlan } from '../../../src/plan/make-plan.ts';
import { runsOf } from '../../../src/plan/plan.ts';
import { noPortResult } from '../../../src/round/no-port.ts';

it('a test of ours that does not build has no verdict if the base cannot be tried', async () => {
  const plan = makePlan('ci', ['2A/initial-election'], { submission: packagePath('reference', 'labs') });
  const results = [noPortResult(runsOf(plan)[0], new LabsError('build-error', 'undefined: Make'))];
  const emptyBase = { plan, tree: temporaryTree() };
  const [{ run }] = await withLostPorts(emptyBase, { results, isolation: undefined });
  expect(run.status).toBe('inconclusive');
  expect(run.failure.message).toMatchInlineSnapshot(`"our tests do not build, and could not be tried on the base"`);
});
