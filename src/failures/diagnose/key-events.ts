import { known } from '../../base/assert.ts';
import { exactlyOnce } from '../../labs/key-value/properties.ts';
import { describeHold } from '../../labs/lab-test/observed-run/blame-hold.ts';
import { minimalTransfer } from '../../labs/shardctrler/properties.ts';
import { describeStep } from '../record/describe-step.ts';
import type { RecordedRun } from '../record/recorded-run.ts';
import type { Repetition } from '../record/repetitions.ts';
import { writesBefore } from '../record/writes.ts';
import type { KeyEvent } from './key-event.ts';
import type { ToldFailure } from './mistakes/detector.ts';
import { findDoubledEntry } from './mistakes/doubled-entry.ts';
import { findMistake } from './mistakes/find-mistake.ts';
import { findForgetfulSnapshot } from './mistakes/forgetful-snapshot.ts';

/**
 * The steps that show a failure, in the order of time: those that its checker named, together with the mistake that made them possible,
 * where it can be found in the run; or else what was repeated until the end.
 */
export function keyEventsOf(
  run: RecordedRun,
  failure: ToldFailure,
  repetition: Repetition | undefined,
): readonly KeyEvent[] {
  const proof = proofOf(run, failure, repetition);
  if (failure.holds === undefined) return proof;
  const keyEvents = new Map(proof.map((each) => [each.event, each]));
  for (const taken of failure.holds) {
    const { event, hold } = taken;
    // A killed server has no steps.
    if (run.step(event)?.node !== hold.node) continue;
    const known = keyEvents.get(event);
    const text = `${known === undefined ? run.name(hold.node) : `${known.text}, and`} ${describeHold(taken)}`;
    keyEvents.set(event, { event, node: hold.node, role: 'before', ...known, text, isHold: true });
  }
  return inOrder([...keyEvents.values()]);
}

function proofOf(run: RecordedRun, failure: ToldFailure, repetition: Repetition | undefined): readonly KeyEvent[] {
  const named = failure.evidence.filter(({ event }) => run.step(event) !== undefined);
  const proven = findMistake(run, failure)?.filter(({ event }) => run.step(event) !== undefined);
  // Of a run that hangs, the checker knows only how it ended.
  if (proven?.length)
    return merged(failure.kind === 'liveness' ? named.filter(({ role }) => role === 'consequence') : named, proven);
  if (named.length === 0 && repetition !== undefined) return repeated(run, repetition);
  const shown = named.length > 0 ? named : lastStep(run, failure);
  const found = mistakesBehind(run, failure, shown, repetition);
  return found.length === 0 ? inOrder(shown) : merged(shown, found);
}

/** One key event for each event. A mistake that was found in the run replaces the checker's words. */
function merged(named: readonly KeyEvent[], found: readonly KeyEvent[]): readonly KeyEvent[] {
  const mistakes = found.filter(({ role }) => role === 'mistake');
  const all = [...found, ...withoutMistake(named), ...mistakes];
  return inOrder([...new Map(all.map((each) => [each.event, each])).values()]);
}

/** Mistakes that the checker did not name, because it only sees what came of them. */
function mistakesBehind(
  run: RecordedRun,
  { kind, property, expected, actual }: ToldFailure,
  shown: readonly KeyEvent[],
  repetition: Repetition | undefined,
): readonly KeyEvent[] {
  const list = (found: KeyEvent | undefined) => (found === undefined ? [] : [found]);
  if (shown.some(({ role }) => role === 'mistake')) {
    if (kind === 'liveness') return [];
    return list(findForgetfulSnapshot(run, shown));
  }
  if (kind === 'liveness') return repetition === undefined ? [] : repeated(run, repetition);
  // Apart from the plans of a controller, what a client has read says nothing about costs.
  if (kind === 'performance' && property !== minimalTransfer.name) return [];
  if (property !== exactlyOnce.name) return list(changeBehind(run, shown));
  const doubled = findDoubledEntry(run, [actual, expected]);
  const forgetful = findForgetfulSnapshot(run, doubled);
  return forgetful === undefined ? doubled : [...withoutMistake(doubled), forgetful];
}

/** The key events once an earlier mistake is known, of which theirs is a consequence. */
function withoutMistake(keyEvents: readonly KeyEvent[]): KeyEvent[] {
  return keyEvents.map((keyEvent) => (keyEvent.role === 'mistake' ? { ...keyEvent, role: 'consequence' } : keyEvent));
}

/** The last change of what a client read, if nothing is known but that the client should not have read it. */
function changeBehind(run: RecordedRun, shown: readonly KeyEvent[]): KeyEvent | undefined {
  const read = run.step(shown[0]?.event);
  if (shown.length !== 1 || read === undefined || !run.isClient(read.node)) return undefined;
  const change = writesBefore(run, read).at(-1);
  return change === undefined ? undefined : keyEvent(run, change, 'mistake');
}

function inOrder(keyEvents: readonly KeyEvent[]): readonly KeyEvent[] {
  return [...keyEvents].sort((a, b) => a.event - b.event);
}

function lastStep(run: RecordedRun, { event }: ToldFailure): KeyEvent[] {
  const last = run.step(event) ?? run.record.steps.at(-1);
  return last === undefined ? [] : [keyEvent(run, last.event, 'consequence')];
}

/** The first time, the moment from which on it is the same again, and the last time. */
function repeated(run: RecordedRun, { text, events, learnedAt }: Repetition): KeyEvent[] {
  const [first, last] = [events[0]!, known(events.at(-1), 'event that repeats')];
  const learned = learnedAt === undefined ? undefined : keyEvent(run, learnedAt, 'mistake');
  // Where the step does nothing that could be told, that is the mistake.
  const isIdle = learned !== undefined && describeStep(run, run.step(learned.event)!).isRoutine;
  return [
    keyEvent(run, first, 'before'),
    ...(learned === undefined ? [] : [isIdle ? { ...learned, text } : learned]),
    keyEvent(run, last, 'consequence'),
  ];
}

function keyEvent(run: RecordedRun, event: number, role: KeyEvent['role']): KeyEvent {
  const step = run.step(event)!;
  const text = `${run.name(step.node)} ${describeStep(run, step).text}`;
  return { event, node: step.node, role, text, isSupposed: true };
}
