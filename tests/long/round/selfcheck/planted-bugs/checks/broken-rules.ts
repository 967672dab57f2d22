import { expect } from 'vitest';
import { Explanation } from '../../../../../../src/failures/explain/explanation.ts';
import type { RuleName } from '../../../../../../src/failures/obligations/rules.ts';
import { RecordedRun } from '../../../../../../src/testkit/lab-test/observed-run/recorded-run.ts';
import type { RunRecord } from '../../../../../../src/testkit/lab-test/observed-run/run-record.ts';
import { check } from './check.ts';

/** A rule → planted bugs that break it. */
const BROKEN_BY: Partial<Record<RuleName, readonly string[]>> = {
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

/** What is left of a record if the student's code cannot be instrumented. */
function withoutStatements({ code, steps, ...record }: RunRecord): RunRecord {
  return { ...record, steps: steps.map(({ ran, changes, writes, goroutines, starts, ...step }) => step) };
}

export const BROKEN_RULES = Object.entries(BROKEN_BY).map(([rule, ids]) =>
  check(`the events alone show that the rule ${rule} is broken`, ids, ({ explanation, failure }) => {
    const { keyEvents } = new Explanation(new RecordedRun(withoutStatements(explanation.run.record)), failure);
    expect(keyEvents.find(({ role }) => role === 'mistake')?.rule).toBe(rule);
  }),
);
