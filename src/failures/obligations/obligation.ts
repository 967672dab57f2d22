import { known } from '../../base/assert.ts';
import { groupBy } from '../../base/group-by.ts';
import type { Action } from '../../testkit/lab-test/actions/action.ts';
import { toldOf } from '../../testkit/lab-test/actions/action.ts';
import type { Certainty } from '../../testkit/lab-test/certainty.ts';
import type { Evidence } from '../../testkit/lab-test/failure.ts';
import { oncePerRun, type RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { FailureValues } from '../../testkit/lab-test/test-run.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import type { Focus } from '../slice/focus.ts';
import type { Topic } from '../trail/history.ts';
import { PROVABLE, type RuleName } from './rules.ts';

/** A step that is shown as proof of a failure. */
export interface KeyEvent extends Evidence, Focus {
  /** A checker knows only what it has seen, even of the step that it calls the mistake. */
  certainty: Certainty;
  /** The rule that the step breaks; absent: the run does not show which. */
  rule?: RuleName;
  /** Is it one of Raft's obligations that the step breaks? */
  isOfRaft?: true;
  /** The field or variable that the step had to compare. */
  concerned?: string | undefined;
  /** The other values of that check. They show where it is if the comparison of `concerned` is missing. */
  alongside?: readonly (string | undefined)[];
  /** May the mistake be in the statements of this step, too? */
  isCause?: true;
  /** True if the step belongs to a broken rule that nothing links to the failure, except that it came first. */
  isUnlinked?: true;
  /** Has the step only shown that something is missing? Then the waits tell which statement is in the way. */
  isOmission?: true;
}

/** A step that has touched the thing that failed. */
export interface Touch {
  event: number;
  /** The words for the step, if they differ from its usual ones. */
  text?: string;
  topic?: Topic;
}

/** The part of a failure that its explanation needs. */
export type ToldFailure = Pick<
  FailureValues,
  'kind' | 'event' | 'evidence' | 'property' | 'holds' | 'cause' | 'subject' | 'unsentField' | 'stuck' | 'thrown'
> &
  Partial<Pick<FailureValues, 'stack' | 'observed' | 'observation' | 'scenario'>>;

/** A run that failed, and what is known of it. */
export interface Facts {
  run: RecordedRun;
  failure: ToldFailure;
  /** Absent if the run was recorded without statements and variables. */
  code: ParsedCode | undefined;
  /** The steps that have broken an obligation which rests on this one. */
  above?: readonly KeyEvent[] | undefined;
}

/**
 * A lemma in the proof of a property. It speaks of what the nodes stored, sent, acknowledged and applied.
 *
 * @returns the step that has broken it, with the steps that show why; undefined unless the run shows one.
 */
export type Obligation<Known extends Facts = Facts> = (facts: Known) => readonly KeyEvent[] | undefined;

/** The lemmas of a property, each after those whose failure would break it, too. Those in one list do not depend on each other. */
export type Proof<Known extends Facts = Facts> = readonly (Obligation<Known> | readonly Obligation<Known>[])[];

/** The first lemma of a proof that the run breaks. Of independent ones, that is the one with the earliest proved mistake. */
export function firstBroken<Known extends Facts>(proof: Proof<Known>, facts: Known): readonly KeyEvent[] | undefined {
  const eventOf = (found: readonly KeyEvent[]) =>
    found.find(({ role }) => role === 'mistake')?.event ?? Number.MAX_SAFE_INTEGER;
  return firstOf(proof, (lemmas) => {
    const found = [lemmas]
      .flat()
      .map((obligation) => obligation(facts))
      .filter((each) => each !== undefined);
    return found.sort((a, b) => eventOf(a) - eventOf(b))[0];
  });
}

/** A step that is wrong. Only some rules can be proved broken by a single step. */
export function mistake(run: RecordedRun, event: number, action: Action, rule?: RuleName): KeyEvent {
  const certainty = PROVABLE.includes(rule) ? 'proved' : 'guess';
  return { ...seen(run, event, action), role: 'mistake', certainty, ...(rule && { rule }) };
}

/** The steps that a checker has named. */
export function namedIn({ evidence }: Pick<ToldFailure, 'evidence'>): KeyEvent[] {
  return evidence.map((each) => ({ ...each, certainty: 'seen' }));
}

/** A step that was right, and that the mistake contradicts. */
export function seen(run: RecordedRun, event: number, action: Action): KeyEvent {
  const { node } = known(run.record.steps[run.positionAt(event)], `step of event ${event}`);
  return { event, node, role: 'before', certainty: 'seen', ...toldOf(run.name(node), action) };
}

/** A step that follows from an earlier mistake. */
export function consequence(run: RecordedRun, event: number, action: Action): KeyEvent {
  return asConsequence(seen(run, event, action));
}

export function asConsequence({ event, node, action, clause, text }: KeyEvent): KeyEvent {
  return {
    event,
    node,
    ...(action && { action }),
    ...(clause && { clause }),
    text,
    role: 'consequence',
    certainty: 'seen',
  };
}

/** A step that looks wrong, although the run does not prove that the failure comes from it. */
export function asCause({ rule: _, ...keyEvent }: KeyEvent): KeyEvent {
  return { ...keyEvent, role: 'before', certainty: 'guess', isCause: true };
}

export function asMistake(keyEvent: KeyEvent): KeyEvent {
  return { ...keyEvent, role: 'mistake', certainty: 'guess' };
}

/** A step in which something wrong was made, although the run does not prove the step wrong. */
export function cause(run: RecordedRun, event: number, action: Action, focus: Focus = {}): KeyEvent {
  return { ...asCause(seen(run, event, action)), ...focus };
}

/** The first answer that one of the items gives. */
export function firstOf<Item, Answer>(
  items: Iterable<Item>,
  ask: (item: Item) => Answer | undefined,
): Answer | undefined {
  for (const item of items) {
    const answer = ask(item);
    if (answer !== undefined) return answer;
  }
  return undefined;
}

const stepsByNode = oncePerRun((run) => groupBy(run.record.steps, ({ node }) => node));

/** The steps of a node after one event, and up to another. */
export function stepsOf(run: RecordedRun, node: number, after = 0, until = Number.POSITIVE_INFINITY): RecordedStep[] {
  return (stepsByNode(run).get(node) ?? []).filter(({ event }) => event > after && event <= until);
}

/** Tests wait longer than this before they give up, so nothing has disturbed the servers in this time. */
const END_MS = 4_000;

/** The first event of the last seconds of a run. What keeps a run from going on shows there. */
export function endOf({ record: { steps, endMs } }: RecordedRun): number {
  return steps.find(({ atMs }) => atMs >= endMs - END_MS)?.event ?? Number.POSITIVE_INFINITY;
}

/** The time from one event to another, or to the end of the run. */
export function msBetween(run: RecordedRun, from: number, to?: number): number {
  const timeOf = (event: number) => run.record.steps[run.positionAt(event)]?.atMs ?? 0;
  return (to === undefined ? run.record.endMs : timeOf(to)) - timeOf(from);
}
