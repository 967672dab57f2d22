import type { Property } from '../../base/contract.ts';
import { showNumber, showTimes } from '../../base/show-number.ts';
import { type Valued, wordsIn } from '../../base/wording-table.ts';
import type { RulingName } from './during-run.ts';
import { type Evidence, type FailureDetails, type WordedDetails, withWords } from './failure.ts';
import type { NodeName, Words } from './observations/kind.ts';
import { DELAYED_MESSAGES } from './test-run.ts';

type ReasonWords = WordedDetails & { ruling: RulingName };

/** The way out for a scenario whose own faults keep it waiting. */
export const END_THE_FAULT = 'end that fault first, or use completes() for an operation that may hang';

function ofChecker(words: Pick<Words, 'message'> & Partial<Words>): ReasonWords {
  return { ruling: 'hard-history', expected: 'a verdict', actual: 'the check was inconclusive', ...words };
}

function ofScenario({
  message,
  expected = '',
  actual = '',
  hint = '',
}: Pick<Words, 'message'> & Partial<Words>): ReasonWords {
  return { ruling: 'doubtful-scenario', cause: 'broken-scenario', message, expected, actual, hint };
}

/** Only a person can tell whether correct code has to get past these faults. */
function ofHindered(verb: string, faults: string, actual: string): ReasonWords {
  const hint = `if correct code gets past such a fault, the solution has a bug; otherwise ${END_THE_FAULT}`;
  return ofScenario({ message: `${verb}() times out while ${faults}`, actual, hint });
}

/** The closed list of the reasons for which a test ends its run without a verdict. */
const REASONS = {
  // The run
  'too-little': ({ what, least, count }: { what: string; least: number; count: number }) => ({
    ruling: 'too-little-happened',
    message: 'the run exercised too little for a verdict',
    expected: `${least} or more ${what}`,
    actual: `${count}`,
    hint: 'no rule was broken, but too little happened in this run for the test to pass or fail: try another seed',
  }),
  'event-limit': ({ events }: { events: number }) => ({
    ruling: 'event-limit',
    cause: 'event-limit',
    message: 'the run reached its limit of events before a verdict',
    expected: `at most ${events} events`,
    actual: 'the run was still going on',
  }),
  'only-repeats': (seen: {
    from: NodeName;
    to: NodeName;
    rpc: string;
    count: number;
    reply: string;
    last: Evidence;
  }) => ({
    ruling: 'only-repeats',
    cause: 'repeats',
    observed: 'only-repeats',
    message: 'the run only repeats itself, so labs stopped it without a verdict',
    expected: 'progress',
    actual: `${seen.from} has sent ${seen.rpc} to ${seen.to} ${showTimes(seen.count)}, and got ${seen.reply}`,
    hint: 'why does the same exchange happen again? To let the run go on as it does in grading, add --seeds 1',
    evidence: [seen.last],
  }),
  'changed-timing': ({ seen }: { seen: FailureDetails }) => ({
    ruling: 'changed-timing',
    ...withWords(seen),
    hint: DELAYED_MESSAGES,
  }),

  // The checkers. `reason` is quoted from them.
  'undecided-history': ({ reason }: { reason: string }) => ofChecker({ message: reason }),
  'undecided-model': ({ operations, steps }: { operations: number; steps: number }) =>
    ofChecker({
      message: `the checker gave up on a history of ${operations} operations`,
      actual: `it has neither found an order nor ruled all out in ${showNumber(steps)} steps of the lab’s model`,
      hint: 'the test has too many concurrent writes between its reads, which only the lab’s author can change',
    }),
  'undecided-level': ({ level, reason }: { level: string; reason: string }) =>
    ofChecker({
      message: `the checker cannot decide ${level}`,
      actual: reason,
      hint: 'the test repeats a value, or has too many concurrent writes, which only the lab’s author can change',
    }),

  // Users' scenarios and labs
  /** The words are those of the error that the scenario has caused. */
  'mistaken-scenario': ({ message, hint }: Pick<Words, 'message' | 'hint'>) =>
    ofScenario({ message: `the test cannot go on: ${message}`, hint }),
  'changed-faults': () =>
    ofScenario({ message: 'the test cannot go on: this run changes the faults that an assertion may count on' }),
  'hindered-wait': ({ verb, faults }: { verb: string; faults: string }) =>
    ofHindered(verb, faults, 'the scenario went on once labs had ended its faults'),
  'unmet-condition': ({ faults }: { faults: string }) =>
    ofHindered('until', faults, 'the condition stayed false after labs had ended these faults, but the servers worked'),
  /** An assertion that may count on such a filter proves nothing. */
  'unmatched-filter': ({ assertion, warning }: { assertion: Words; warning: Pick<Words, 'message' | 'hint'> }) =>
    ofScenario({ ...assertion, message: `${assertion.message}, but ${warning.message}`, hint: warning.hint }),
  'no-state-shown': ({ rule }: { rule: string }) =>
    ofScenario({
      message: `the test is about the invariant of '${rule}', but no node has shown a state`,
      hint: 'let a node with the method state() run, and wait for something',
    }),
  'no-result-shown': ({ what, down }: { what: string; down?: NodeName | undefined }) =>
    ofScenario({
      message: `the lab’s model was not checked, because the test has never seen ${what}`,
      actual: down === undefined ? '' : `${down} is still down`,
      hint:
        down === undefined
          ? 'let `draw` and `reads` make operations that can return'
          : 'end the test with finalCheck()',
    }),
  'no-call-timed': () =>
    ofScenario({
      message: 'the test has a budget for latencyMs, but no clerk has made a call while it measured',
      hint: 'latencyMs limits the operations of clerks; to limit anything else, use elapsedMs',
    }),
} satisfies Record<string, (values: never) => ReasonWords>;

/** Why a run has no verdict: a kind, with the values that it is about. */
export type Reason = Valued<typeof REASONS>;

/** Ends the test without a verdict, because the run does not show whether a property holds. */
export class Inconclusive extends Error {
  override name = 'Inconclusive';
  readonly ruling: RulingName;
  readonly property: Property;
  readonly details: WordedDetails;

  constructor(property: Property, reason: Reason) {
    const { ruling, ...details }: ReasonWords = wordsIn(REASONS, reason);
    super(details.message);
    this.ruling = ruling;
    this.property = property;
    this.details = details;
  }
}
