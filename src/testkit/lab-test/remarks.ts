import { shortenPair } from '../../base/shorten-pair.ts';
import { showNumber } from '../../base/show-number.ts';
import { type Valued, wordsIn } from '../../base/wording-table.ts';
import type { Activity, WaitingCall } from '../../harness/activity.ts';
import type { Pause } from '../../harness/nodes/hold.ts';
import type { WaitingGoroutines } from '../../harness/nodes/runtime.ts';
import { describeHold, durationOf, placeOf } from './describe-hold.ts';
import type { NodeName } from './observations/kind.ts';
import { describeWaiting } from './waiting-goroutines.ts';

interface RemarkWords {
  text: string;
  hint?: string;
  usualCauses?: string;
  /** Places in the submission's bundle. */
  stack?: string;
  /** Present if replays have confirmed that a pause at this place fails the test: the sentence for an error there. */
  heading?: string;
  /** The pause that the remark is about, as it has happened in the failing run. */
  pause?: Pause;
  /** Present if the text comes before the failure's own, of which a small window may show only one line. */
  isSummary?: true;
  /** Present if hint and places come before the failure's own. */
  isLikelyCause?: true;
  /** Present if the remark tells where goroutines waited at the end. It is shown as a stall, and not in the failure's texts. */
  isWait?: true;
}

/** A long value is shown with so many characters around its difference. */
export const SHOWN_VALUE_CHARS = 40;

const GAP_CAUSES =
  'a check and its action are not in one critical section; a waiter is registered after the event that wakes it can happen';

/** A value that nobody has written, and the written one with which it shares its first `same` characters. */
export type NearMiss = { value: string; written: string; same: number };

/** The texts are those of a program's own diagnostics. `hint` and `stack` belong to the first. */
type Warnings = { messages: readonly string[]; hint: string; stack: string };

function describeNearMiss({ value, written, same }: NearMiss): string {
  const [wanted, got] = shortenPair(JSON.stringify(written), JSON.stringify(value), SHOWN_VALUE_CHARS + '"……"'.length);
  return `the value ${got} (${showNumber(value.length)} characters) differs at offset ${showNumber(same)} from ${wanted} (${showNumber(written.length)} characters), which was written`;
}

export function describeOpenCall({ node, method, args, sinceMs, reply }: WaitingCall): string {
  const last =
    reply === undefined ? '' : `; the last reply to it, by ${reply.server} to ${reply.method}: ${reply.value}`;
  return `${node} has been in ${method}(${args}) since ${showNumber(sinceMs, 0)} ms${last}`;
}

function describeTraffic({ atMs, rpcs, commonest }: Activity): string {
  const reached = `the run got as far as ${showNumber(atMs, 0)} ms of virtual time`;
  if (commonest === undefined) return `${reached}, without an RPC`;
  const { method, reply } = commonest;
  const last = reply === undefined ? '' : `; the last reply to one, by ${reply.server}: ${reply.value}`;
  return `${reached}, with ${showNumber(rpcs)} RPCs, ${percent(commonest.rpcs / rpcs)} of them ${method}${last}`;
}

function percent(share: number): string {
  return `${Math.round(100 * share)} %`;
}

function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

function failsIf(pause: Pause): string {
  return `the test fails if a goroutine pauses ${durationOf(pause)}`;
}

const FAILS_IF_OVERTAKEN = 'the test fails if a goroutine that has just been woken runs';

function gapOf({ hold: { at }, after }: Pause): string {
  return after === '' || after === at ? `before ${at}` : `between ${after} and ${at}`;
}

/** A place in a stack begins with the module's name, which does not matter. */
function stackOf({ hold, goroutine, inside = 'the statement' }: Pause): string {
  return `goroutine ${goroutine} was paused\n    at ${inside} (module/${hold.at})`;
}

const REMARKS = {
  // Histories
  /** `reason` is quoted from the checker. */
  contradiction: ({ reason }: { reason: string }) => ({ text: reason, isSummary: true }),
  'first-impossible': ({ operation }: { operation: string }) => ({
    text: `the first impossible result is that of ${operation}`,
    isSummary: true,
  }),
  'nearest-write': (miss: NearMiss) => ({ text: describeNearMiss(miss), isSummary: true }),
  'differing-value': (miss: NearMiss) => ({ text: describeNearMiss(miss) }),

  // Runs that have reached a limit
  traffic: ({ activity }: { activity: Activity }) => ({ text: describeTraffic(activity) }),
  'open-call': ({ call }: { call: WaitingCall }) => ({ text: describeOpenCall(call) }),
  'busiest-lines': ({ lines }: { lines: readonly { frame: string; share: number }[] }) => ({
    text: [
      'the busiest lines of your code, by their share of its time:',
      ...lines.map(({ frame, share }) => `  ${percent(share).padStart(5)} ${frame}`),
    ].join('\n'),
  }),
  'waiting-goroutines': ({ goroutines }: { goroutines: WaitingGoroutines }) => ({
    text: describeWaiting(goroutines),
    stack: goroutines.stack,
    isWait: true,
  }),

  // What the code knows about itself, or shows in its source
  /** `heldUp` tells how the test keeps the node waiting. */
  'excused-standstill': ({ heldUp, node, how }: { heldUp: string; node: NodeName; how: string }) => ({
    text: `${heldUp}, and meanwhile, on ${node}, ${how}`,
  }),
  warnings: ({ messages }: Pick<Warnings, 'messages'>) => ({ text: messages.join('\n') }),
  'unrelated-warnings': ({ messages, hint }: Warnings) => ({
    text: messages.join('\n'),
    hint: `The warning may be unrelated to the failure: ${hint}`,
  }),
  'suspect-warnings': ({ messages, hint, stack }: Warnings) => ({
    text: messages.join('\n'),
    hint: `A possible cause is the warning: ${hint}`,
    stack,
    isLikelyCause: true,
  }),
  'suspect-signature': (seen: Record<'name' | 'fault' | 'expected' | 'found' | 'hint' | 'stack', string>) => ({
    text: `${seen.name} ${seen.fault}: expected ${seen.expected}, found ${seen.found}`,
    hint: `A possible cause is the signature of ${seen.name}: ${seen.hint}`,
    stack: seen.stack,
    isLikelyCause: true,
  }),
  'also-race': ({ race, accesses, stack }: Record<'race' | 'accesses' | 'stack', string>) => ({
    text: `the code also has ${race}: ${accesses}`,
    stack,
  }),

  // Rulings. `failure` is the message of a repeat.
  'waived-in-vain': () => ({ text: 'your course has waived this rule, but the test could not go on' }),
  'without-unusual-faults': ({ faults }: { faults: string }) => ({
    text: `this run repeats the seed without the faults that your course does not demand; in the first run, ${faults}`,
  }),
  'goes-on-after-faults': () => ({ text: 'the code went on once labs had ended the faults' }),
  'fails-after-faults': ({ faults, failure }: { faults: string; failure: string }) => ({
    text: `labs ended the faults (${faults}) and waited once more, but the test still failed: ${failure}`,
  }),

  // What further runs have shown
  'harmful-race': ({ ms, at, token, failure }: { ms: number; at: string; token: string; failure: string }) => ({
    text: `with the accesses in the other order (a pause of ${showNumber(ms)} ms before ${at}), ${token} fails: ${failure}`,
  }),
  'harmless-attempts': ({ schedules, runs }: { schedules: number; runs: number }) => ({
    text: `labs aimed ${counted(schedules, 'schedule')} of faults at this mistake, in ${counted(runs, 'run')}, without harm`,
  }),
  'fails-without-pauses': () => ({ text: 'the run also fails if labs pauses no goroutine' }),
  'no-decisive-pause': () => ({
    text: 'goroutines were paused in this run, but no single pause was found to decide it',
  }),
  'pause-beyond-deadline': ({ pause }: { pause: Pause }) => ({
    text: `${failsIf(pause)} before ${pause.hold.at}, which seems to be merely longer than a deadline of the test`,
    hint: 'your code may be correct: a busy computer can miss such a short deadline, too',
  }),
  'pause-beyond-sleep': ({ pause }: { pause: Pause }) => ({
    text: `${failsIf(pause)} before ${pause.hold.at}, which outlasts a sleep of the test; with a longer sleep, the test passes`,
    hint: 'your code may be correct, if the test counts on a goroutine to get somewhere during that sleep',
  }),
  'decisive-pause': ({ pause, inRun }: { pause: Pause; inRun: Pause }) => ({
    text: `${failsIf(pause)} ${placeOf(pause)}; the same seed passes without this one pause`,
    heading: `${failsIf(pause)} before this line`,
    usualCauses: GAP_CAUSES,
    stack: stackOf(pause),
    pause: inRun,
  }),
  'decisive-overtaking': ({ pause, inRun }: { pause: Pause; inRun: Pause }) => ({
    text: `${FAILS_IF_OVERTAKEN} ${gapOf(pause)}; the same seed passes in Go’s usual order, in which the waker goes on first`,
    heading: `${FAILS_IF_OVERTAKEN} ${pause.after === '' ? 'before' : `between ${pause.after} and`} this line`,
    usualCauses: 'a goroutine announces something, with a send for example, before it has stored it',
    stack: stackOf(pause),
    pause: inRun,
  }),
  'last-needed-overtaking': ({ pause }: { pause: Pause }) => ({
    text: `labs let a goroutine that had just been woken run ${gapOf(pause)}; with Go’s usual order from there on, the run passes`,
  }),
  'last-needed-pause': ({ pause, node }: { pause: Pause; node: NodeName | undefined }) => ({
    text: `labs has paused a goroutine${node === undefined ? '' : ` of ${node}`} ${durationOf(pause)} before ${pause.hold.at}; without this pause and the later ones, the run passes`,
    usualCauses: GAP_CAUSES,
    stack: stackOf(pause),
    pause,
  }),
  'few-pauses': ({ pauses, nodes }: { pauses: readonly Pause[]; nodes: readonly NodeName[] }) => ({
    text: pauses
      .map(
        (each) =>
          `at ${showNumber(each.atMs)} ms ${nodes[each.hold.node ?? -1] ?? 'the simulation'} ${describeHold(each)}`,
      )
      .join('\n'),
    usualCauses: GAP_CAUSES,
    stack: pauses.map(stackOf).join('\n'),
  }),
  'many-pauses': ({ count }: { count: number }) => ({
    text: `labs paused goroutines ${count} times; labs shrink finds the pauses that matter`,
  }),
} satisfies Record<string, (values: never) => RemarkWords>;

/** Something that is told beside a failure, such as a warning of the program. `worded` adds it to the failure's texts. */
export interface Remark extends RemarkWords {
  kind: keyof typeof REMARKS;
}

export function remark(seen: Valued<typeof REMARKS>): Remark {
  return { kind: seen.kind, ...wordsIn(REMARKS, seen) };
}
