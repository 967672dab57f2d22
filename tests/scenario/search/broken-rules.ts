import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { known } from '../../../src/base/assert.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { Explanation } from '../../../src/failures/explain/explanation.ts';
import type { KeyEvent } from '../../../src/failures/obligations/key-event.ts';
import type { RuleName } from '../../../src/failures/obligations/rules.ts';
import { sentenceOf } from '../../../src/failures/record/row.ts';
import { definedTest } from '../../../src/labs/registry.ts';
import { findSubmission } from '../../../src/languages/find-submission.ts';
import { loadConfig } from '../../../src/runner/config/load-config.ts';
import { readBundle } from '../../../src/runner/submission/read-bundle.ts';
import type { SourcePatch } from '../../../src/runner/submission/source-patch.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';
import type { RunFailure } from '../../../src/testkit/lab-test/test-run.ts';
import { observeWhole } from '../../play-whole.ts';

/** A rule → planted bugs that break it. */
export const BROKEN_RULES: Partial<Record<RuleName, readonly string[]>> = {
  'raft.one-vote-per-term': ['R01', 'R55', 'R56'],
  'raft.persist-before-reply': ['R02', 'R03', 'R28'],
  'raft.leader-election/grant-vote': ['R05', 'R08'],
  'raft.election-restriction': ['R06', 'R07', 'R48', 'R58'],
  'raft.higher-term-wins': ['R09', 'R38', 'R39'],
  'raft.leader-election/reset-timer': ['R11', 'R12'],
  'raft.leader-election/random-timeout': ['R13', 'R47'],
  'raft.state-machine-safety/match-previous': ['R16', 'R59'],
  'raft.state-machine-safety/follower-commit': ['R18', 'R57'],
  'raft.leader-completeness/truncate-on-conflict': ['R19'],
  'raft.state-machine-safety/truncate-all': ['R20'],
  'raft.leader-completeness/own-term': ['R21'],
  'raft.commit-needs-a-majority': ['R22', 'R23', 'R42', 'R49'],
  'raft.fast-backup': ['R26'],
  'raft.followers-catch-up/go-back': ['R27'],
  'all.no-deadlock/unlock-to-apply': ['R30'],
  'raft.apply-order/snapshot-in-turn': ['R33'],
  'raft.follows-paper/snapshot-term': ['R36'],
  'raft.leader-election/call-in-parallel': ['R37'],
  'raft.leader-needs-a-majority': ['R40'],
  'raft.follows-paper/refuse-old-term': ['R43'],
  'raft.follows-paper/late-reply': ['R44', 'R46'],
  'raft.snapshot-transfer/take-snapshot': ['R45'],
  'raft.leader-completeness/keep-after-snapshot': ['R52'],
  'raft.followers-catch-up/send-again': ['R53'],
  'raft.apply-order/snapshot-at-start': ['R54'],
  'services.linearizability/read-through-log': ['K01', 'K20', 'C10', 'Q01'],
  'services.linearizability/restore-snapshot': ['A05', 'A06'],
  'services.acknowledged-writes-last/keep-trying': ['K18', 'K19'],
  'replicated.progress/stop-waiting': ['A02'],
  'rsm.replicas-agree': ['A04'],
  'kvsrv.maybe-after-retry': ['P01', 'Q02'],
  'lock.mutual-exclusion/maybe': ['L01', 'L02'],
  'lock.mutual-exclusion/mark': ['L03'],
  'lock.free-lock-is-taken/name': ['L04'],
  'lock.mutual-exclusion/free': ['L05'],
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

/** The mistake that the explanation of a test finds in the reference with changes. Its text is a whole sentence. */
export async function mistakeWith(name: string, patches: readonly SourcePatch[]): Promise<KeyEvent | undefined> {
  const { run, failure } = await recordedRun(name, patches);
  const mistake = new Explanation(run, failure).keyEvents.find(({ role }) => role === 'mistake');
  return mistake && { ...mistake, text: sentenceOf(run, mistake) };
}

/** The same for a planted bug, in its directed test. */
export function mistakeOf(id: string): Promise<KeyEvent | undefined> {
  const { scenario, patches } = labBug(id);
  return mistakeWith(scenario, patches);
}
