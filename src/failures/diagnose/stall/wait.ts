import { showNumber } from '../../../base/show-number.ts';
import type { RecordedStep } from '../../../labs/lab-test/observed-run/run-record.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import type { KeyEvent } from '../key-event.ts';

/** Something that a node should do, and has not done for a long time. */
export interface Effect {
  isIn(step: RecordedStep): boolean;
  /** Matches the statement that has the effect, as most students write it. */
  statement?: RegExp | undefined;
  /** Does the statement wait for a variable that another function sets? */
  isIndirect?: true;
}

/** The question that a wait puts to the student's code. */
export type Question =
  /** The line at which the request or call of the step is stuck. */
  | { kind: 'blocked'; step: RecordedStep }
  /** The condition that led to a reply. `error`: its name. `accepted`: steps that replied otherwise. */
  | { kind: 'refusal'; step: RecordedStep; error?: string | undefined; accepted: readonly RecordedStep[] }
  /** The last condition of the step. */
  | { kind: 'reaction'; step: RecordedStep }
  /** The calls that lead to the last condition of the step. */
  | { kind: 'callers'; step: RecordedStep }
  /** The condition that has kept an effect from happening since an event, up to another or to the end. */
  | { kind: 'missing'; effect: Effect; since: number; until?: number }
  /** The conditions at which a service's background loops turn back. */
  | { kind: 'idle' }
  /** The last execution of a statement that matches. */
  | { kind: 'latest'; statement: RegExp }
  /** The last answer of a function with this name, up to an event. */
  | { kind: 'result'; name: string; until?: number }
  /** The variables that have an element for each server of a group. `position`: that of the server in question. */
  | { kind: 'peers'; size: number; position?: number };

/** A fact about the end of a run that hangs. */
export interface Wait {
  node: number;
  /** A clause without its subject, which is the node. */
  text: string;
  questions: readonly Question[];
  /** Present if a correct server never waits like this: the step that shows it, and the rule if one is known. */
  mistake?: Pick<KeyEvent, 'event' | 'rule' | 'effect' | 'isOmission'> | undefined;
}

/** A correct server acts on what it knows within this time. */
export const PATIENCE_MS = 1_000;

/** The last event that is at least so long before the end of the run; 0: there is none. */
export function eventBeforeEnd({ record: { steps, endMs } }: RecordedRun, ms: number): number {
  return steps.findLast(({ atMs }) => atMs <= endMs - ms)?.event ?? 0;
}

/** The event after which the test has left the servers alone. Faults in the last moments have not caused the wait. */
export function lastFault({ record: { faults, endMs } }: RecordedRun): number {
  return faults.findLast(({ atMs }) => atMs <= endMs - PATIENCE_MS)?.event ?? 0;
}

export function msAt(run: RecordedRun, event: number): number {
  return event === Number.POSITIVE_INFINITY ? run.record.endMs : (run.record.steps[run.positionAt(event)]?.atMs ?? 0);
}

export function timeOf(run: RecordedRun, event: number): string {
  return `${showNumber(msAt(run, event), 0)} ms`;
}
