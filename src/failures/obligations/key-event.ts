import { known } from '../../base/assert.ts';
import { type Action, describeAction } from '../../testkit/lab-test/actions/action.ts';
import type { Certainty } from '../../testkit/lab-test/certainty.ts';
import type { Evidence } from '../../testkit/lab-test/failure.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { Row } from '../record/row.ts';
import type { Focus } from '../slice/focus.ts';
import { PROVABLE, type RuleName } from './rules.ts';

/** A row that is shown as proof of a failure, with what a checker or a lemma knows about its step. */
export type KeyEvent = Row & Judgement;

interface Judgement extends Pick<Evidence, 'role' | 'action' | 'index' | 'client'>, Focus {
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

/** A step that is wrong. Only some rules can be proved broken by a single step. */
export function mistake(run: RecordedRun, event: number, action: Action, rule?: RuleName): KeyEvent {
  const certainty = PROVABLE.includes(rule) ? 'proved' : 'guess';
  return { ...seen(run, event, action), role: 'mistake', certainty, ...(rule && { rule }) };
}

/** The steps that a checker has named. A run folder keeps only their sentences, which begin with the node. */
export function namedIn(run: RecordedRun, evidence: readonly Evidence[]): KeyEvent[] {
  return evidence.map(({ text, clause, place = '', ...step }) => {
    const [, file, line] = /^(.+):(\d+)$/.exec(place) ?? [];
    return {
      ...step,
      text: clause ?? text.replace(`${run.name(step.node ?? -1)} `, ''),
      certainty: 'seen',
      ...(file && { place: { file, line: Number(line) } }),
    };
  });
}

/** A row that was only seen, as a step of a proof. */
export function keyEventOf(row: Row, role: KeyEvent['role']): KeyEvent {
  return { ...row, role, certainty: 'seen' };
}

/** A step that was right, and that the mistake contradicts. */
export function seen(run: RecordedRun, event: number, action: Action): KeyEvent {
  const { node } = known(run.record.steps[run.positionAt(event)], `step of event ${event}`);
  return { event, node, role: 'before', certainty: 'seen', action, text: describeAction(action) };
}

/** The same step with other words. */
export function retold(keyEvent: KeyEvent, action: Action): KeyEvent {
  return { ...keyEvent, action, text: describeAction(action) };
}

/** A step that follows from an earlier mistake. */
export function consequence(run: RecordedRun, event: number, action: Action): KeyEvent {
  return asConsequence(seen(run, event, action));
}

export function asConsequence({ event, node, action, text }: KeyEvent): KeyEvent {
  return { event, node, ...(action && { action }), text, role: 'consequence', certainty: 'seen' };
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
