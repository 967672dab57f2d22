import { cpSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { GO_BUGS } from '../../../../reference/planted-bugs/go/index.ts';
import { LAB_BUGS } from '../../../../reference/planted-bugs/labs/index.ts';
import { packagePath } from '../../../../src/base/package-path.ts';
import { divergenceOf } from '../../../../src/failures/diff/divergence.ts';
import { definedTest } from '../../../../src/labs/registry.ts';
import { findSubmission } from '../../../../src/languages/find-submission.ts';
import { hostFor } from '../../../../src/languages/hosts.ts';
import { readBundle } from '../../../../src/runner/submission/read-bundle.ts';
import { type SourcePatch, writePatched } from '../../../../src/runner/submission/source-patch.ts';
import { observedRun } from '../../../../src/testkit/lab-test/observed-run/observed-run.ts';
import { RecordedRun } from '../../../../src/testkit/lab-test/observed-run/recorded-run.ts';
import { folderWith } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';

/** Planted bug → its wrong step, as `occasion | broken | mended`. Model-labelled, from the descriptions of the bugs. */
const WRONG_STEPS: Readonly<Record<string, RegExp>> = {
  R01: /gets RequestVote.*\|.*voteGranted: true.*\|.*voteGranted: false/,
  R06: /gets RequestVote.*\|.*voteGranted: true.*\|.*voteGranted: false/,
  R09: /\|.*leader of term.*\|.*is not leader/,
  R19: /gets AppendEntries.*\|.*saves log: .*\|.*saves nothing/,
  R21: /gets the reply.*\|.*applies .* at index.*\|.*applies nothing/,
  K01: /gets get .*\|.*replies.*\|.*does not reply yet/,
  K04: /\|.*saves a snapshot with sessions.*\|.*saves a snapshot with sessions/,
  G01: /gets RequestVote.*\|.*saves (nothing|.*votedFor: -1).*\|.*saves/i,
  // A miss: nobody sees a deadline being moved. The comparison names the election that does not begin.
  G02: /a timer of .*\|.*keeps its term and role.*\|.*is in term/,
  G03: /gets the reply.*AppendEntries.*\|.*applies.*\|/,
  G04: /gets AppendEntries.*entr.*\|.*saves (nothing|log: .*term: 1).*\|.*saves log: /,
  G05: /\|.*sends AppendEntries to server \d \|.*sends AppendEntries to server \d, server/,
};

async function record(reference: string, scenario: string, patches: readonly SourcePatch[] = []): Promise<RecordedRun> {
  const folder = patches.length === 0 ? reference : folderWith({});
  if (folder !== reference) cpSync(reference, folder, { recursive: true });
  writePatched(folder, patches);
  const labTest = definedTest(scenario);
  const { bundleFiles } = await findSubmission(folder).load([labTest.entry]);
  const host = hostFor(readBundle(bundleFiles[labTest.entry.name]!));
  const { observations } = await observedRun(labTest, 'record', () => ({ seed: 1, host }));
  return new RecordedRun(observations.record!);
}

describe('the comparison of broken and mended code', () => {
  for (const [id, wrongStep] of Object.entries(WRONG_STEPS)) {
    const isGo = id.startsWith('G');
    const { name, scenario, patches } = [...LAB_BUGS, ...GO_BUGS].find((bug) => bug.id === id)!;
    test.skipIf(isGo && !hasGo())(`${id} ${name}`, async () => {
      const reference = packagePath('reference', isGo ? 'go' : 'labs');
      const divergence = divergenceOf(await record(reference, scenario, patches), await record(reference, scenario));
      const told = [divergence?.occasion, divergence?.sides[0].text, divergence?.sides[1].text].join(' | ');
      expect(told).toMatch(wrongStep);
    });
  }

  test('finds no difference where only a printed line is new', async () => {
    const [reference, scenario] = [packagePath('reference', 'labs'), 'raft/election/initial-election'];
    const printing = {
      file: 'raft/request-vote.ts',
      find: 'const voteGranted =',
      replace: 'console.log(1); const voteGranted =',
    };
    expect(
      divergenceOf(await record(reference, scenario, [printing]), await record(reference, scenario)),
    ).toBeUndefined();
  });
});
