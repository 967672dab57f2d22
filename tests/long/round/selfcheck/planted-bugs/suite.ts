// Each bug is planted once. Its run gives the lost point, the answers of the verifiers, the stored screens, and
// the explanation that `checks` examines. `npm run renew` stores the screens again, and their diff shows what a change has done.

import { describe, expect, type TestContext, test } from 'vitest';
import { known } from '../../../../../src/base/assert.ts';
import { packagePath } from '../../../../../src/base/package-path.ts';
import { remembered } from '../../../../../src/base/remembered.ts';
import { type Failed, replayOf } from '../../../../../src/failures/explain/record-for.ts';
import type { Observed } from '../../../../../src/runner/execution/worker-client.ts';
import { VERDICTS } from '../../../../../src/runner/verdict/points.ts';
import type { FinishedRun } from '../../../../../src/runner/verdict/run-result.ts';
import { isRefuted } from '../../../../../src/testkit/lab-test/observations/observation.ts';
import { shownFailure } from '../../../../../src/testkit/lab-test/test-run.ts';
import { folderWith } from '../../../../cli/labs.ts';
import { hasGo } from '../../../../go/has-go.ts';
import { hasStoredGo } from '../../../../references.ts';
import type { Shard } from '../../../../shard.ts';
import { type Build, explainFailed, planted, withBuild } from '../../../failures/explain-bug.ts';
import { EXPLAINED, IN_GLOMERS, IN_GO, IN_TYPESCRIPT, type NamedBug } from './bugs.ts';
import { applyChecks } from './checks/index.ts';
import { SHOWN_BY } from './shown-lemmas.ts';
import { showsLemma } from './shows-lemma.ts';
import { storedExplanation, storedText } from './stored-text.ts';

const costsPoints = ({ run }: FinishedRun) => VERDICTS[run.status] === 'failed';

/** Plays one seed after the other, up to the first that costs the test's points. */
async function playUntilLoss({ plannedRuns, runner }: Build): Promise<FinishedRun[]> {
  const results: FinishedRun[] = [];
  for (const plannedRun of plannedRuns) {
    results.push({ plannedRun, run: (await runner.judge(plannedRun)).run });
    if (results.some(costsPoints)) break;
  }
  return results;
}

function expectLostPoint([, { expected }]: NamedBug, results: FinishedRun[]): void {
  expect.soft(results.some(costsPoints), 'the bug costs the points of its test').toBe(true);
  if (expected === undefined) return;
  const [{ run }] = results;
  expect.soft(results.length, 'the first seed that costs the points').toBe(1);
  expect.soft(expected, run.failure?.message).toContain(run.failure?.property);
}

/** The record of an explanation may end before a check has spoken. The verifiers then get a record of the whole run. */
async function expectNothingRefuted(failed: Failed, recorded: Observed | undefined, { runner }: Build): Promise<void> {
  const isWhole = recorded !== undefined && recorded.observations.record?.runEndMs === undefined;
  const { run, observations } = isWhole ? recorded : await runner.run(replayOf(failed), 'events');
  const noticed = [run.failure ?? [], run.findings ?? []].flat();
  expect.soft(noticed).not.toEqual([]);
  const refuted = noticed.filter((each) => each.observation && isRefuted(each, known(observations.record, 'record')));
  expect.soft(refuted.map(({ observation }) => observation)).toEqual([]);
}

// In the same folder, Go compiles only the packages that a bug has changed.
const folderOf = remembered(() => folderWith({}));

/** @returns the bug's screens of `labs test` and `labs explain`. */
function expectCaught(named: NamedBug): Promise<{ test: string; explain: string }> {
  const [name, bug] = named;
  const { folder, faults } = planted(bug, folderOf(bug.solution));
  return withBuild(folder, bug, async (build) => {
    const results = await playUntilLoss(build);
    expectLostPoint(named, results);
    const shown = known(
      results.find(({ run }) => shownFailure(run) !== null),
      'run that shows the bug',
    );
    const failed = { ...shown, failure: known(shownFailure(shown.run), 'failure') };
    const { full, recorded } = await explainFailed(failed, build);
    await expectNothingRefuted(failed, recorded, build);
    for (const lemma of Object.keys(SHOWN_BY).filter((each) => SHOWN_BY[each] === name))
      expect.soft(full && (await showsLemma(full, lemma)), `the explanation shows ${lemma}`).toBe(true);
    const screens = { test: storedText(full, { folder, faults }), explain: storedExplanation(full) };
    await applyChecks(name, full);
    return screens;
  });
}

async function expectCaughtAsStored(named: NamedBug, { skip }: TestContext): Promise<void> {
  const [name, { solution }] = named;
  const screens = await expectCaught(named);
  skip(solution !== 'typescript' && !hasStoredGo(), 'the screens are stored for another version of Go');
  const file = `${name.toLowerCase()}.txt`;
  await expect.soft(screens.test).toMatchFileSnapshot(packagePath('tests', 'fixtures', 'explanations', file));
  if (EXPLAINED.has(name))
    await expect(screens.explain).toMatchFileSnapshot(packagePath('tests', 'fixtures', 'explain-screens', file));
}

export function defineTests(shard: Shard): void {
  describe('a planted bug costs points, and is explained as stored', () => {
    test.for(shard(IN_TYPESCRIPT))('%s', expectCaughtAsStored);
    test.skipIf(!hasGo()).for(shard(IN_GO))('%s', expectCaughtAsStored);
  });

  test.for(shard(IN_GLOMERS))('the planted bug %s costs points', expectCaught);
}
