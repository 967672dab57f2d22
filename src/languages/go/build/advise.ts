import type { FailedRun, Wording } from '../../../runner/submission/loaded-submission.ts';
import { NO_UNCAUGHT_ERROR, STEPS_END } from '../../../testkit/lab-test/failure.ts';
import { thrownIn } from '../../../testkit/lab-test/test-run.ts';

const PAUSE = 'time.Sleep(10 * time.Millisecond) in the loop, a channel or a sync.Cond';

/** Advice on the commonest panics. */
const PANICS: readonly (readonly [RegExp, string])[] = [
  [
    /entry in nil map/,
    'a map is nil until you make it: initialize it with make(…) in the constructor, and wherever you replace it',
  ],
  [
    /[uU]nlock of unlocked/,
    'look for an Unlock in a function that also has `defer mu.Unlock()`, or for a cond.Wait() without the lock',
  ],
  [
    /name not registered for interface/,
    'each process must call labgob.Register(T{}) before it decodes a T: a server before it starts Raft, which reads the saved log, and a clerk in MakeClerk',
  ],
  [
    /labrpc: the call of \S+ passes arguments/,
    'pass the type that the handler declares: &args for a struct if the handler takes a pointer, and args if that is a pointer already',
  ],
  [
    /labrpc: the call of |DecodeValue of unassignable/,
    'Call and Decode fill in a variable of the type that was sent, even if you ignore it: declare `var reply T`, and pass &reply',
  ],
  [
    /not registered for interface/,
    'call labgob.Register(T{}) for every type T that you put into an interface, such as a command',
  ],
  [
    /labgob: cannot decode into the lower-case field/,
    'capitalize the field: only exported fields are sent and persisted, and the course’s labgob panics here, too',
  ],
  [/decode into a non-pointer/, 'Call and Decode fill in a variable, so they need its address: pass &reply'],
  [
    /(send on|close of) closed channel/,
    'only the sending goroutine may close a channel; an unused channel need not be closed',
  ],
  [
    /labrpc: Call\(/,
    'the first argument of Call is the name of the receiver’s type, a dot, and the name of the method',
  ],
];

export const GO_WORDING: Wording = { language: 'Go', hasGoNames: true, advise };

/** Says in the words of Go what failures of all languages say in those of JavaScript. */
export function advise({ status, failure }: FailedRun): { statement?: string; hint?: string; usualCauses?: string } {
  if (failure?.cause === 'long-call') return {};
  if (failure?.property === STEPS_END) {
    const loop = `look for a loop that neither sleeps nor blocks: ${PAUSE} lets other goroutines run`;
    // Only a sampled run can tell a loop from one long call.
    return {
      hint: failure.stack === '' ? `${loop}. One call with very large arguments can take this long, too` : loop,
    };
  }
  if (status === 'livelock' && failure?.stack === '' && failure.holds === undefined) {
    return {
      hint: '',
      usualCauses: `a loop repeats a step because a variable does not advance; messages answer each other at once; a loop that polls lacks ${PAUSE}`,
    };
  }
  if (failure?.property === NO_UNCAUGHT_ERROR) {
    const hint = PANICS.find(([pattern]) => pattern.test(thrownIn(failure) ?? ''))?.[1];
    return { statement: 'a server neither panics nor exits', ...(hint && { hint }) };
  }
  return {};
}
