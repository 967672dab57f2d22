import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { known } from '../../../src/base/assert.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { Explanation } from '../../../src/failures/explain/explanation.ts';
import type { KeyEvent } from '../../../src/failures/obligations/obligation.ts';
import type { RuleName } from '../../../src/failures/obligations/rules.ts';
import { definedTest } from '../../../src/labs/registry.ts';
import { findSubmission } from '../../../src/submission/find-submission.ts';
import { readBundle } from '../../../src/submission/read-bundle.ts';
import type { SourcePatch } from '../../../src/submission/source-patch.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';
import type { RunFailure } from '../../../src/testkit/lab-test/test-run.ts';
import { observeWhole } from '../../play-whole.ts';

/** A rule → planted bugs that break it. */
export const BROKEN_RULES: Partial<Record<RuleName, readonly string[]>> = {
  'one-vote': ['R01', 'R55', 'R56'],
  persist: ['R02', 'R03', 'R28'],
  'grant-vote': ['R05', 'R08'],
  'up-to-date': ['R06', 'R07', 'R48', 'R58'],
  'step-down': ['R09', 'R38', 'R39'],
  'reset-timer': ['R11', 'R12'],
  'random-timeout': ['R13', 'R47'],
  'match-previous': ['R16', 'R59'],
  'follower-commit': ['R18', 'R57'],
  'truncate-on-conflict': ['R19'],
  'truncate-all': ['R20'],
  'own-term': ['R21'],
  'count-replicas': ['R22', 'R23', 'R42', 'R49'],
  'go-back-fast': ['R26'],
  'go-back': ['R27'],
  'unlock-to-apply': ['R30'],
  'snapshot-in-turn': ['R33'],
  'snapshot-term': ['R36'],
  'call-in-parallel': ['R37'],
  'count-voters': ['R40'],
  'refuse-old-term': ['R43'],
  'late-reply': ['R44', 'R46'],
  'take-snapshot': ['R45'],
  'keep-after-snapshot': ['R52'],
  'send-again': ['R53'],
  'snapshot-at-start': ['R54'],
  'read-through-log': ['K01', 'K20', 'C10', 'Q01'],
  'restore-snapshot': ['A05', 'A06'],
  'stop-waiting': ['A02'],
  'do-every-op': ['A04'],
  'err-maybe': ['P01', 'Q02'],
  'lock-maybe': ['L01', 'L02'],
  'lock-mark': ['L03'],
  'lock-name': ['L04'],
  'lock-free': ['L05'],
};

/** Records a test on a solution in `reference`, with changes. */
export async function recordedRun(
  name: string,
  patches: readonly SourcePatch[],
  solution = 'labs',
): Promise<{ run: RecordedRun; failure: RunFailure | null }> {
  const test = definedTest(name);
  const config = { ...loadConfig(packagePath()), entries: {} };
  const { bundleFiles } = await findSubmission(packagePath('reference', solution), config).load([test.entry], {
    patches,
  });
  const bundle = readBundle(known(bundleFiles[test.entry.name], 'bundle'));
  const { run, observations } = await observeWhole(bundle, { test, seed: 1 }, 'events');
  return { run: new RecordedRun(known(observations.record, 'record')), failure: run.failure };
}

/** The mistake that the explanation of a test finds in the reference with changes. */
export async function mistakeWith(name: string, patches: readonly SourcePatch[]): Promise<KeyEvent | undefined> {
  const { run, failure } = await recordedRun(name, patches);
  return new Explanation(run, failure).keyEvents.find(({ role }) => role === 'mistake');
}

/** The same for a planted bug, in its directed test. */
export function mistakeOf(id: string): Promise<KeyEvent | undefined> {
  const { scenario, patches } = labBug(id);
  return mistakeWith(scenario, patches);
}
