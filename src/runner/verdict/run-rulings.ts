import { assert, known } from '../../base/assert.ts';
import { isAmong, weightOf } from '../../base/contract.ts';
import { delaysMessages } from '../../harness/holds.ts';
import type { Variation } from '../../harness/variation.ts';
import { ruleWithId } from '../../labs/registry.ts';
import { noDataRace, noPanicAfterKill } from '../../testkit/contract/all-labs.ts';
import {
  type Condition,
  conditionsOf,
  describeConditions,
  withoutConditions,
} from '../../testkit/lab-test/conditions.ts';
import { NO_DATA_RACE } from '../../testkit/lab-test/data-races.ts';
import { DURING_RUN } from '../../testkit/lab-test/during-run.ts';
import { counts } from '../../testkit/lab-test/finding.ts';
import { isUncounted, mayComeFromLabs } from '../../testkit/lab-test/is-uncounted.ts';
import { isSearch, type LabTest } from '../../testkit/lab-test/lab-test.ts';
import { wasStopped } from '../../testkit/lab-test/only-repeats.ts';
import { remark } from '../../testkit/lab-test/remarks.ts';
import { borrowed, DELAYED_MESSAGES, isUnmetMinimum } from '../../testkit/lab-test/test-run.ts';
import { withRemark } from '../../testkit/lab-test/worded.ts';
import { isAtLimitOfMachine } from './repeats.ts';
import { applyRulings, type Ruling, ruled } from './ruling.ts';
import {
  changed,
  isHeldOriginal,
  PLAIN_FAILURES,
  type PlannedRun,
  type RunResult,
  statusWithoutRaces,
} from './run-result.ts';

/** Makes a run. */
export type PlayRun = (plannedRun: PlannedRun) => Promise<RunResult>;

interface Facts extends PlannedRun {
  /** `paused`: one of the course's tests, with paused goroutines. */
  subject: 'our test' | 'course’s test' | 'paused';
  /** The test's own differences, with those of the planned run. */
  variation: Variation;
  ended: RunResult;
  /** The faults of a failed run that do not count against this student. */
  foreign: readonly Condition[];
  /** The faults that may excuse a hang in a stricter test, in words. */
  hangsUnder?: string | undefined;
  /** The same seed without both kinds of faults, once a ruling has asked for it. */
  repeat?: RunResult;
}

const EXCUSED_HANG = 'hang-ends-with-faults';

const REPEAT_COUNTS = {
  name: 'repeat-counts',
  reason: 'The seed also fails without the fault that the contract does not demand, so that run is judged and shown.',
};

/** Has the run passed only because its hang has ended with the faults? */
export const hasExcusedHang = (run: RunResult): boolean => run.rulings?.includes(EXCUSED_HANG) === true;

/** These warnings end a run only if an option has made them errors. */
const BY_OPTION = [noDataRace, noPanicAfterKill];

/** The rulings on a run that has ended. If none applies, a failed check fails the run. */
export const RUN_RULINGS: readonly Ruling<Facts, Variation | 'verdict of the repeat'>[] = [
  {
    name: 'paused-run-cut-off',
    reason: 'A run of the course’s test with paused goroutines counts only if its failure can be replayed.',
    decide({ status, failure }, { subject, ended: { events, realClock } }) {
      // A run without events was cut off, or has left the simulation.
      const isCutOff = failure === null ? realClock !== undefined : events === 0 || !PLAIN_FAILURES.includes(status);
      return subject === 'paused' && isCutOff && { is: 'uncounted', why: 'undecided' };
    },
  },
  {
    name: 'unknown-deadlines',
    reason: 'The deadlines of an unknown test may be too short for paused goroutines, so its failure is a warning.',
    decide({ failure }, { subject, test }) {
      if (subject !== 'paused' || failure === null || test.original?.hasKnownDeadlines) return false;
      return { is: 'warning', findings: [{ ...failure, reason: 'holds', key: `holds in ${test.id}` }] };
    },
  },
  {
    name: 'course-test-at-our-limit',
    reason: 'The course’s tester needs more here than with go test, so a limit or an error of labs gives no verdict.',
    decide({ status, failure }, { subject, test }) {
      // Where a handout is the whole course, its staff have chosen the limits.
      if (subject !== 'course’s test' || failure === null || !test.followsYear) return false;
      const isAtLimit = status === 'oom' || ['cpu-limit', 'process-limit', 'disk-limit'].includes(failure.cause ?? '');
      const isOpen = isAtLimit || status === 'inconclusive' || status === 'harness-error';
      return isOpen && { is: 'unanswered', failure };
    },
  },
  {
    name: 'delayed-messages',
    reason: 'A strategy that delays messages costs time and traffic, so a failure of that kind has no verdict.',
    decide({ status, failure }, { subject, variation }) {
      if (subject !== 'our test' || failure === null || !delaysMessages(variation)) return false;
      const isOfTime = failure.kind === 'liveness' || failure.kind === 'performance';
      const isStuck = status === 'livelock' || failure.cause === 'deadlock';
      return isOfTime && !isStuck && { is: 'undecided', failure: { ...failure, hint: DELAYED_MESSAGES } };
    },
  },
  {
    name: 'search-run-undecided',
    reason: 'A run of the search that has no verdict does not count, because the search has others.',
    decide(run, { subject, test }) {
      if (subject !== 'our test' || run.failure === null || !isSearch(test) || !isUncounted(run)) return false;
      const { kind, cause } = run.failure;
      return { is: 'uncounted', why: cause === 'event-limit' ? cause : kind === 'vacuous' ? kind : 'undecided' };
    },
  },
  {
    name: 'waived-but-unanswered',
    reason: 'The broken rule is waived, but the run could not go on to its end, so the test has not passed.',
    decide({ status, failure }, { variation: { waived } }) {
      const id = failure?.rule ?? '';
      // A lecturer's rule is known only by its id.
      if (!failure || !isAmong(ruleWithId(id) ?? { id }, waived) || !PLAIN_FAILURES.includes(status)) return false;
      return { is: 'unchanged', failure: withRemark(failure, remark({ kind: 'waived-in-vain' })) };
    },
  },
  {
    name: 'rule-only-warns',
    reason: DURING_RUN['rule-only-warns'],
    // A crash, a timeout or a wrong history ends its run, whatever the weight of its rule.
    decide({ status, failure }, { variation, ended: { assignment } }) {
      const rule = ruleWithId(failure?.rule ?? '');
      if (!failure || !rule || !assignment || !PLAIN_FAILURES.includes(status) || BY_OPTION.includes(rule))
        return false;
      if (weightOf(rule, assignment) === 'error' || counts('advice', variation)) return false;
      return { is: 'warning', findings: [{ ...failure, reason: 'advice', key: failure.property }] };
    },
  },
  {
    name: 'repeat-undecided',
    reason: 'The failure may need a fault outside the contract, but the repeat without that fault has no verdict.',
    decide({ status, failure }, { test, variation, foreign, hangsUnder, repeat }) {
      if (failure === null || !PLAIN_FAILURES.includes(status)) return false;
      if (foreign.length === 0 && hangsUnder === undefined) return false;
      if (repeat === undefined)
        return { asksFor: { ...(foreign.length > 0 && withoutConditions(foreign, variation)), waitsAgain: true } };
      // A search has other runs, so there such a repeat leaves a warning.
      if (repeat.failure === null || !leavesOpen(repeat) || (isSearch(test) && isUncounted(repeat))) return false;
      const { property, statement, message, hint } = repeat.failure;
      return { is: 'undecided', failure: { ...failure, property, statement, message, hint } };
    },
  },
  {
    name: 'fault-outside-contract',
    reason:
      'The seed fails only with a fault that is no error in this student’s contract, so the failure is a warning.',
    decide({ status, failure }, { foreign, repeat }) {
      if (failure === null || foreign.length === 0 || repeat === undefined || !PLAIN_FAILURES.includes(status))
        return false;
      // The repeat may pass only because of a waiver. Then the code breaks that rule without the fault, too.
      const waived = (repeat.findings ?? []).filter(({ reason }) => reason === 'waived').map(borrowed);
      const advice = { ...failure, reason: 'advice', key: `${failure.property} ${foreign[0]?.kind}` } as const;
      // The repeat may name a special case of the first run's rule, as its failure did before the waiver.
      const isTold = waived.some(({ rule: id }) => id && isAmong(ruleWithId(id) ?? { id }, [failure.rule ?? '']));
      const findings = isTold ? waived : [advice, ...waived];
      return breaksNoRule(repeat) && { is: 'warning', findings };
    },
  },
  {
    ...REPEAT_COUNTS,
    decide({ status }, { foreign, repeat }) {
      const hasFailedTwice = PLAIN_FAILURES.includes(status) && Boolean(repeat?.failure);
      return foreign.length > 0 && hasFailedTwice && { asksFor: 'verdict of the repeat' };
    },
  },
  {
    name: EXCUSED_HANG,
    reason:
      'The code goes on once the faults end, and neither test nor contract demands progress under them, so the hang is a warning.',
    decide({ status, failure }, { hangsUnder, repeat }) {
      if (failure === null || hangsUnder === undefined || repeat === undefined || !PLAIN_FAILURES.includes(status))
        return false;
      const told = withRemark(failure, remark({ kind: 'goes-on-after-faults' }));
      const conditions = [hangsUnder, failure.conditions].filter(Boolean).join('; ');
      const finding = { ...told, conditions, reason: 'advice', key: `${failure.property} hang` } as const;
      return breaksNoRule(repeat) && { is: 'warning', findings: [finding] };
    },
  },
  {
    name: 'fails-without-faults',
    reason: 'The test has ended the faults that might excuse a hang, and has waited once more, but it still fails.',
    decide({ status, failure }, { hangsUnder, repeat }) {
      if (failure === null || hangsUnder === undefined || !repeat?.failure || !PLAIN_FAILURES.includes(status))
        return false;
      const note = remark({ kind: 'fails-after-faults', faults: hangsUnder, failure: repeat.failure.message });
      return { is: 'unchanged', failure: withRemark(failure, note) };
    },
  },
];

/** The verdict on a run. It may take a repeat of the seed, and may be the result of that repeat (`shownRunOf`). */
export async function judgeRun(plannedRun: PlannedRun, ended: RunResult, playRun: PlayRun): Promise<RunResult> {
  const [run, facts] = caseOf(plannedRun, ended);
  const alone = applyRulings(RUN_RULINGS, run, facts);
  if (alone.run !== undefined) return alone.run;
  const change = alone.asksFor;
  assert(typeof change !== 'string', 'a ruling asks for the verdict of a repeat that was not made');
  // This run decides the verdict, so it is never stopped.
  const planned = { ...changed(plannedRun, change), stopsRepeats: false };
  const repeat = await playRun(planned);
  const withRepeat = applyRulings(RUN_RULINGS, run, { ...facts, repeat });
  if (withRepeat.run !== undefined) return withRepeat.run;
  assert(withRepeat.asksFor === 'verdict of the repeat', 'a ruling asks twice for the same run');
  const counted = await judgeRun(planned, repeat, playRun);
  const note = remark({ kind: 'without-unusual-faults', faults: describeConditions(facts.foreign) });
  const failure = counted.failure && withRemark(counted.failure, note);
  return ruled({ ...counted, failure, repeatedWith: { ...change, ...counted.repeatedWith } }, REPEAT_COUNTS);
}

/** The same for one of the course's tests, and for code that does not build. Neither needs another run. */
export function judgeOriginalRun(test: LabTest, ended: RunResult): RunResult {
  const [run, facts] = caseOf({ test, seed: 0 }, ended);
  return known(applyRulings(RUN_RULINGS, run, facts).run, 'verdict without a repeat');
}

/** The run with its unusual conditions in words, and the facts for the rulings. */
function caseOf(plannedRun: PlannedRun, ended: RunResult): [RunResult, Facts] {
  const { test } = plannedRun;
  const variation = { ...test.variation, ...plannedRun.variation };
  const facts = { ...plannedRun, variation, ended, foreign: [] };
  const { failure } = ended;
  if (isHeldOriginal(plannedRun)) {
    const { realClock: _, ...run } = ended;
    const conditions = 'labs pauses goroutines, as a busy computer may';
    return [
      { ...run, failure: failure && { ...failure, conditions } },
      { ...facts, subject: 'paused' },
    ];
  }
  if (test.original !== undefined) return [ended, { ...facts, subject: 'course’s test' }];
  const { hasOvertakenCopies: _, assignment: __, hangsUnder, ...run } = ended;
  if (failure === null || mayComeFromLabs(failure) || wasStopped(ended) || failure.property === NO_DATA_RACE)
    return [run, { ...facts, subject: 'our test' }];
  const conditions = conditionsOf({ ...ended, failure }, test.entry);
  const isStrict = counts('advice', variation);
  // No fault excuses a run at a limit, so it does not matter which limit has come first.
  const foreign = isStrict || isAtLimitOfMachine(ended) ? [] : conditions.filter(({ isForeign }) => isForeign);
  const told = conditions.length === 0 ? failure : { ...failure, conditions: describeConditions(conditions) };
  return [
    { ...run, failure: told },
    { ...facts, subject: 'our test', foreign, hangsUnder: isStrict ? undefined : hangsUnder },
  ];
}

function breaksNoRule(repeat: RunResult): boolean {
  return ['passed', 'inconclusive'].includes(statusWithoutRaces(repeat));
}

/**
 * Tells whether a repeat without some faults has left it open whether the code needs them to fail. One in which too little
 * happened has passed all checks: a test that is about a fault always misses it in that repeat.
 */
function leavesOpen({ status, failure }: RunResult): boolean {
  if (failure === null) return false;
  return (
    mayComeFromLabs(failure) || status === 'harness-error' || (status === 'inconclusive' && !isUnmetMinimum(failure))
  );
}
