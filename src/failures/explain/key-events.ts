import { basename } from 'node:path';
import { placesIn } from '../../runner/submission/stack-map.ts';
import { promptReplication } from '../../testkit/contract/replicated.ts';
import { type Action, recorded } from '../../testkit/lab-test/actions/action.ts';
import { describeHold } from '../../testkit/lab-test/describe-hold.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { hasOwnPlace } from '../../testkit/lab-test/test-run.ts';
import type { KeyEvent } from '../obligations/key-event.ts';
import { asConsequence, consequence, mistake, retold, seen } from '../obligations/key-event.ts';
import type { Facts } from '../obligations/obligation.ts';
import type { Question } from '../obligations/question.ts';
import { useOfUnsent } from '../obligations/unsent-field.ts';
import { describeStep } from '../record/describe-step.ts';
import { SlicedRun } from '../slice/sliced-run.ts';
import { type Execution, endOf, type Trace } from '../slice/trace.ts';
import type { Stmt } from '../source/syntax.ts';
import { changeOutOfOrder } from '../trail/config-changes.ts';
import type { Inquiry } from '../trail/inquiry.ts';
import { longestPause } from '../trail/longest-pause.ts';
import { isPassedOn } from '../trail/store-inquiry.ts';
import type { Trail } from '../trail/trail.ts';
import { PROTOCOL } from './lab-lemmas.ts';

/** At most this many goroutines may wait behind the one that holds a lock. */
const WAITERS_MAX = 200;

/** The steps that show a failure, in the order of time, and the inquiry that they belong to unless Raft has failed. */
interface Diagnosed {
  keyEvents: readonly KeyEvent[];
  inquiry?: Inquiry | undefined;
}

/** The steps that a failure's checker named, together with the mistake that made them possible, if the run shows it. */
export function proofOf(facts: Facts, inquiry: Inquiry | undefined): Diagnosed {
  const { run, question } = facts;
  const first = whileStuck(run, question) ?? withMistake(facts, inquiry);
  const isProved = hasOwnPlace(question) || first.keyEvents.some(({ certainty }) => certainty === 'proved');
  const unsent = isProved ? undefined : useOfUnsent(run, question);
  // Of two guesses, this is the likelier: a step that looks wrong may have acted rightly on a message that was incomplete.
  const all = unsent ? merged(first.keyEvents.map(asConsequence), [unsent]) : first.keyEvents;
  const proof = { ...first, keyEvents: fromEarliest(all) };
  if (question.holds === undefined) return proof;
  const keyEvents = new Map(proof.keyEvents.map((each) => [each.event, each]));
  for (const taken of question.holds) {
    const { event, hold } = taken;
    // A killed server has no steps.
    if (run.step(event)?.node !== hold.node) continue;
    const known = keyEvents.get(event);
    const pause = recorded(describeHold(taken));
    const action: Action = known?.action ? { kind: 'and', action: known.action, next: pause } : pause;
    keyEvents.set(event, known ? retold(known, action) : seen(run, event, action));
  }
  return { ...proof, keyEvents: inOrder([...keyEvents.values()]) };
}

/** The earliest wrong step is the mistake. Later ones follow from it, and nothing before it does. */
function fromEarliest(keyEvents: readonly KeyEvent[]): readonly KeyEvent[] {
  const at = keyEvents.findIndex(({ role }) => role === 'mistake');
  if (at < 0) return keyEvents;
  const earlier = keyEvents.slice(0, at).map((each): KeyEvent => ({ ...each, role: 'before' }));
  return [...earlier, keyEvents[at]!, ...withoutMistake(keyEvents.slice(at + 1))];
}

/** The step in which a stuck server's lock was last taken. What the other servers do afterwards is beside the point. */
function whileStuck(run: RecordedRun, { stuck, stack }: Question): Diagnosed | undefined {
  if (stuck === undefined || !(run instanceof SlicedRun)) return undefined;
  const { trace } = run.sources;
  const places = placesIn(stack);
  const locks = trace.program.stmts.filter(
    (stmt) =>
      places.some(({ file, line }) => line === stmt.line && basename(file) === basename(stmt.func.file)) &&
      trace.program.does(stmt, 'lock'),
  );
  const { step } = holderOf(trace, stuck.node, locks) ?? {};
  if (step === undefined) return undefined;
  const what: Action = { kind: 'until-stuck', action: recorded(describeStep(run, step).text), how: stuck.how };
  return { keyEvents: [{ ...mistake(run, step.event, what), isBlocked: true }] };
}

/** The last goroutine of a server that has taken one of some locks, and gone on. */
function holderOf(trace: Trace, node: number, locks: readonly Stmt[]): Execution | undefined {
  const end = trace.stepsOf(node).at(-1);
  let last = end && trace.lastBefore(endOf(end), locks);
  for (let waiters = 0; last !== undefined && !trace.goesOn(last) && waiters < WAITERS_MAX; waiters++)
    last = trace.lastBefore(last, locks);
  return last;
}

function withMistake(facts: Facts, inquiry: Inquiry | undefined): Diagnosed {
  const { run, question } = facts;
  const trail = inquiry?.trail;
  const isStep = ({ event }: KeyEvent) => run.step(event) !== undefined;
  // A server's last answer to a client may belong to an earlier operation.
  const isCurrent = ({ event, client }: KeyEvent) =>
    client === undefined || !isHang || event > (trail?.operation?.call ?? 0);
  const isHang = question.kind === 'hang';
  const named = question.evidence
    .filter((each) => isStep(each) && isCurrent(each))
    .map((each) => atItsMaker(each, trail));
  // Of a run that hangs, the checker knows only how it ended.
  const ending = isHang ? named.filter(({ role }) => role === 'consequence') : named;
  // A service waits when its Raft does.
  const inRaft = PROTOCOL.broken(facts)
    ?.filter(isStep)
    // A deadlock is the reason why a step is missing.
    .map((each) => (each.isOmission && question.cause === 'deadlock' ? asConsequence(each) : each));
  // No invariant has ended a hand-out's test at the first harm, so its end may be far from the wrong step.
  if (run.record.original && inRaft?.every(({ role }) => role !== 'mistake'))
    inRaft.push(...(PROTOCOL.anyBroken(facts) ?? []));
  const ofRaft = (each: KeyEvent): KeyEvent => (each.rule ? { ...each, isOfRaft: true } : each);
  if (inRaft?.length) return { keyEvents: merged(ending, inRaft.map(ofRaft)) };
  // The step at which a test has found that too little happened is no nearer to a cause than any other.
  if (question.kind === 'too-little') return { keyEvents: [] };
  const shown = (named.length > 0 ? named : lastStep(run, question, inquiry)).map((each) =>
    PROTOCOL.focus(run, question, each),
  );
  if (inquiry !== undefined) {
    const wrong = inquiry.broken()?.filter(isStep) ?? [];
    if (wrong.length > 0) return { keyEvents: merged(ending.filter(inquiry.isToldBesideMistake), wrong), inquiry };
    const judged = shown.flatMap((each) => (inquiry.isOwnFault(each) ? each : withoutMistake([each])));
    const origins = trail && (question.property === promptReplication.name ? longestPause : changeOutOfOrder)(trail);
    return { keyEvents: withOrigins(judged, origins ?? []), inquiry };
  }
  const unproved = shown.some(({ role }) => role === 'mistake') ? undefined : PROTOCOL.anyBroken(facts);
  return { keyEvents: unproved ? merged(shown, unproved) : inOrder(shown) };
}

/** A checker takes a wrong result for the last server's answer. If no server has replied that, the clerk's return is told. */
function atItsMaker(evidence: KeyEvent, trail: Trail | undefined): KeyEvent {
  const { node, end } = trail?.operation ?? {};
  const isAnswer = evidence.role !== 'before' && evidence.client === node && trail?.question.kind === 'wrong-value';
  return isAnswer && end !== undefined && !isPassedOn(trail) ? keyEvent(trail.run, end, 'consequence') : evidence;
}

/** A step that the checker has named keeps its words. */
function withOrigins(named: readonly KeyEvent[], origins: readonly KeyEvent[]): readonly KeyEvent[] {
  const all = new Map(origins.map((each) => [each.event, each]));
  for (const each of named) all.set(each.event, { ...all.get(each.event), ...each });
  return inOrder([...all.values()]);
}

/** One key event for each event. A mistake that was found in the run replaces the checker's words. */
function merged(named: readonly KeyEvent[], found: readonly KeyEvent[]): readonly KeyEvent[] {
  const mistakes = found.filter(({ role, isCause }) => role === 'mistake' || isCause);
  const all = [...found, ...withoutMistake(named), ...mistakes];
  return inOrder([...new Map(all.map((each) => [each.event, each])).values()]);
}

/** The key events once an earlier mistake is known, of which theirs is a consequence. */
function withoutMistake(keyEvents: readonly KeyEvent[]): KeyEvent[] {
  return keyEvents.map((keyEvent) =>
    keyEvent.role === 'mistake' ? { ...keyEvent, role: 'consequence', certainty: 'seen' } : keyEvent,
  );
}

function inOrder(keyEvents: readonly KeyEvent[]): readonly KeyEvent[] {
  return [...keyEvents].sort((a, b) => a.event - b.event);
}

/** The step that has crashed, or the last step that has touched the thing that failed, or else the last one that has changed anything. */
function lastStep(run: RecordedRun, { event, thrown }: Question, inquiry: Inquiry | undefined): KeyEvent[] {
  // A hand-out's test may fail long after the step that it objects to.
  if (run.record.original) return [];
  if (thrown !== undefined && run.step(event)) return [keyEvent(run, event, 'consequence')];
  const [touch] = inquiry?.touchesOf([]).sort((a, b) => b.event - a.event) ?? [];
  if (touch !== undefined) return [consequence(run, touch.event, recorded(touch.text))];
  const steps = run.record.steps.slice(0, run.positionAt(event) + 1);
  const last = steps.findLast((step) => !describeStep(run, step).isRoutine) ?? steps.at(-1);
  return last === undefined ? [] : [keyEvent(run, last.event, 'consequence')];
}

function keyEvent(run: RecordedRun, event: number, role: KeyEvent['role']): KeyEvent {
  const step = run.step(event)!;
  return { ...seen(run, event, recorded(describeStep(run, step).text)), role };
}
