import type { Diagnostic } from '../../../harness/nodes/diagnostic.ts';
import { isOurQuestion, studentStack } from './describe-panic.ts';

/** The texts of a diagnostic, without its places. */
type Stall = Pick<Diagnostic, 'message' | 'actual' | 'hint'>;

/** A goroutine that wants a lock, or one that has it; or a loop. */
interface LockEvent {
  kind: string;
  goroutine: string;
  /** Virtual time. Of a loop: the number of times that it had to be stopped in a row. */
  since: number;
  stack: string;
  /** The frame at which the function that took the lock has returned with it. */
  returned?: string | undefined;
}

/** A goroutine that waits so long for a lock waits for ever. */
const PATIENCE_MS = 1_000;
/** A loop that had to be stopped so often, once a millisecond, never pauses. */
const STOPS_MIN = 100;
/** Goroutines shown that wait for one lock. */
const WAITING_MAX = 3;

export interface GoroutineDump {
  /** Owners of locks and those who want them, and the loop that spins (`src/languages/go/guest/node/locks.go`). */
  claims: string;
  /** Stacks of all goroutines, as Go's runtime prints them. */
  goroutines: string;
  nowMs: number;
  /** Virtual time since the boot. */
  runningMs: number;
  /** Nothing is left that could happen. */
  isOver: boolean;
}

/** A goroutine waits for a lock. Who has it is noted only in a run that notes places. */
export const UNPLACED: Diagnostic = { kind: 'unplaced', message: '', actual: '', hint: '', stack: '' };

/** Finds the lock or the loop that keeps a program from going on; undefined: neither does. */
export function describeStall(goroutineDump: GoroutineDump): Diagnostic | undefined {
  const claims = readClaims(goroutineDump.claims);
  const loop = claims.find(({ kind, since }) => kind === 'loop' && since >= STOPS_MIN);
  if (loop === undefined) return describeLock(claims, goroutineDump) ?? describeWait(goroutineDump);
  // Only a loop that advances a variable of its own condition rests in this function (`src/languages/go/guest/node/tick.go`).
  const isCounting = goroutineDump.goroutines.includes('/labsnode.payBatch(');
  return isCounting
    ? { kind: 'standstill', ...ENDLESS_LOOP, stack: loop.stack, loop: 'endless' }
    : { kind: 'standstill', ...LOOP, stack: loop.stack, loop: 'busy' };
}

/** Finds a lock whose owner has returned or waits for itself. That needs no patience, which a slow clock would stretch. */
export function describeLostLock(goroutineDump: GoroutineDump): Diagnostic | undefined {
  const found = describeLock(readClaims(goroutineDump.claims), { ...goroutineDump, isOver: true }, true);
  return found && { ...found, kind: 'locked' };
}

function readClaims(text: string): LockEvent[] {
  return readLockEvents(text).flatMap((claim, index, all) => {
    const next = all[index + 1];
    if (claim.kind === 'returned') return [];
    return next?.kind === 'returned' ? { ...claim, returned: next.stack.split('\n')[0] } : claim;
  });
}

/** Finds a goroutine that waits where none should. */
function describeWait({ goroutines, runningMs, isOver }: GoroutineDump): Diagnostic | undefined {
  const stacks = goroutines.split('\n\n').filter((text) => studentStack(text) !== '');
  const atNil = stacks.find((text) => /^goroutine \d+ \[chan \w+ \(nil chan\)/.test(text));
  // Other goroutines may be left behind at such a channel without harm, so this is no more than a warning.
  if (atNil !== undefined) return { kind: 'warning', ...NIL_CHANNEL, stack: studentStack(atNil) };
  // A constructor that waits for an RPC is not at fault.
  const inConstructor = stacks.find(
    (text) => /\/labsnode\.run\(/.test(text) && !/\.Call\(.*\n\t\S*\/labrpc\//.test(text),
  );
  if (
    inConstructor === undefined ||
    !(isOver || runningMs >= PATIENCE_MS) ||
    /\.MakeClerk\(|\/mr\./.test(inConstructor)
  )
    return undefined;
  const hint = /^goroutine \d+ \[chan /.test(inConstructor) ? EARLY_SEND : CONSTRUCTOR.hint;
  return { kind: 'standstill', ...CONSTRUCTOR, hint, stack: studentStack(inConstructor) };
}

/** Tells of the last time that a server's term or role changed between two locks of one call (`src/languages/go/guest/node/order.go`). */
export function describeGap(claims: string): Diagnostic[] {
  const [unlock, lock] = readLockEvents(claims).filter(({ kind }) => kind === 'gap');
  if (!unlock?.stack || !lock?.stack) return [];
  const message = `at ${lock.since} ms, other goroutines changed a server’s term or role between an Unlock and the next Lock in the same call; this interleaving is rare`;
  const { goroutine } = lock;
  const stack = [
    `goroutine ${goroutine} released the lock`,
    unlock.stack,
    `goroutine ${goroutine} took it again`,
    lock.stack,
  ];
  const hint =
    'anything you read under a lock may be stale once you release it: check and act in one critical section, or check again';
  return [{ kind: 'warning', message, actual: message, hint, stack: stack.join('\n') }];
}

function describeLock(
  claims: readonly LockEvent[],
  { goroutines, nowMs, isOver }: GoroutineDump,
  needsProof = false,
): Diagnostic | undefined {
  const blocked = claims.flatMap((claim, index) => {
    if (claim.kind !== 'wants' || !(isOver || nowMs - claim.since >= PATIENCE_MS)) return [];
    const next = claims.findIndex(({ kind }, at) => at > index && kind !== 'has');
    const owners = claims.slice(index + 1, next < 0 ? undefined : next);
    // Who waits for readers of an RWMutex has the Mutex inside already.
    const owner = owners.find(({ goroutine }) => goroutine !== claim.goroutine) ?? owners[0];
    return [{ wants: claim, owner }];
  });
  const isTwice = ({ wants, owner }: (typeof blocked)[number]) => owner?.goroutine === wants.goroutine;
  const first = blocked.find(isTwice) ?? blocked.find(({ wants }) => wants.stack !== '') ?? blocked[0];
  if (first === undefined) return undefined;
  const { wants, owner } = first;
  const now = goroutines.split('\n\n').find((text) => text.startsWith(`goroutine ${owner?.goroutine} [`));
  const isBusy = now !== undefined && studentStack(now) !== '';
  const others = blocked.filter((other) => other !== first && other.owner?.goroutine === owner?.goroutine);
  // An owner that is still at its `return` computes the results. One that waits elsewhere may mean to unlock later.
  const hasLeft = (frame: string) => !isBusy || (isTwice(first) && !studentStack(now).includes(frame));
  const returned = owner?.returned && hasLeft(owner.returned) ? owner.returned : undefined;
  if (needsProof && returned === undefined && !isTwice(first)) return undefined;
  const places = [
    ...(returned === undefined ? [] : [`goroutine ${owner?.goroutine} returned without Unlock`, returned]),
    ...(owner === undefined ? [] : [`goroutine ${owner.goroutine} took the lock`, owner.stack]),
    ...(isTwice(first) || !isBusy ? [] : [`goroutine ${owner?.goroutine} is now`, studentStack(now)]),
    ...(wants.stack === '' ? [] : [`goroutine ${wants.goroutine} waits for it`, wants.stack]),
    ...others
      .slice(0, WAITING_MAX - 1)
      .flatMap(({ wants: { goroutine, stack } }) =>
        stack === '' ? [] : [`goroutine ${goroutine} is also waiting`, stack],
      ),
  ];
  const stall = isTwice(first) ? TWICE : !isBusy ? GONE : (OWNERS.find(([pattern]) => pattern.test(now))?.[1] ?? BUSY);
  return {
    kind: 'standstill',
    ...(returned === undefined ? stall : returnsLocked(returned)),
    stack: places.filter((text) => text !== '').join('\n'),
  };
}

/** Paragraphs begin with a line: `wants`, `has`, `returned`, `gap` or `loop`, a goroutine's number, and since when or how often. */
function readLockEvents(text: string): LockEvent[] {
  return text.split('\n\n').flatMap((paragraph) => {
    const [head = '', ...frames] = paragraph.split('\n');
    const [kind = '', goroutine = '', since] = head.split(' ');
    if (kind === '') return [];
    const stack = studentStack(frames.join('\n'));
    // The harness, too, waits for a lock when it asks who leads: students look for their own goroutines.
    const isOurs = kind !== 'has' && kind !== 'returned' && isOurQuestion(stack.split('\n'));
    return [{ kind, goroutine, since: Number(since), stack: isOurs ? '' : stack }];
  });
}

const LOOP: Stall = {
  message: 'a busy loop never yields',
  actual: 'a loop keeps running without sleeping or blocking',
  hint: 'check that something can change the loop’s condition. If another goroutine does, wait for it with time.Sleep, a channel or a sync.Cond',
};

const ENDLESS_LOOP: Stall = {
  message: 'a loop does not end',
  actual: 'the loop keeps advancing, but never reaches its end',
  hint: 'check the loop’s condition, and that each turn moves its variable towards the bound',
};

const NIL_CHANNEL: Stall = {
  message: 'a goroutine blocks forever on a nil channel',
  actual: 'the channel was never initialized',
  hint: 'a channel is nil until you assign one: make(chan …) in the constructor, the applyCh passed to Make, or a map entry that exists',
};

const EARLY_SEND = 'wait for a channel only in a goroutine: nobody reads applyCh before Make has returned';

const CONSTRUCTOR: Stall = {
  message: 'the server’s constructor, such as Make, does not return',
  actual: 'the server handles no requests until its constructor returns',
  hint: 'start long-running work in a goroutine: `go rf.ticker()`',
};

const TWICE: Stall = {
  message: 'a goroutine locks a mutex that it already holds',
  actual: 'a goroutine is waiting for a lock that it already holds',
  hint: 'Go’s mutexes are not reentrant: unlock before you call a function that locks, or write that function for callers that hold the lock',
};

const GONE: Stall = {
  message: 'a lock is never released',
  actual: 'the goroutine that took the lock has returned without Unlock',
  hint: 'write `defer mu.Unlock()` right after the Lock, or look for a return between the two',
};

function returnsLocked(frame: string): Stall {
  const [, name = 'a function'] = /\.(?!func\d|\d)(\w+) \(/.exec(frame) ?? [];
  return {
    message: `${name} returns with a lock held`,
    actual: 'nothing has released the lock since that return',
    hint: 'unlock before every return, or write `defer mu.Unlock()` right after the Lock',
  };
}

const BUSY: Stall = {
  message: 'a lock is held for too long',
  actual: 'the goroutine that holds the lock is blocked on something else',
  hint: 'unlock before you wait for anything, and lock again afterwards',
};

/** Reasons why the goroutine that has a lock does not go on, by a pattern in its stack. */
const OWNERS: readonly (readonly [RegExp, Stall])[] = [
  [
    /\.\(\*(?:ClientEnd|Clnt)\)\.Call\(/,
    {
      message: 'a lock is held during an RPC',
      actual: 'the goroutine that holds the lock is waiting for another server’s reply',
      hint: 'unlock before Call, lock again when it returns, and then check that what you read before, such as the term, has not changed',
    },
  ],
  [
    /^goroutine \d+ \[(?:chan |select)/,
    {
      message: 'a lock is held while a goroutine waits for a channel',
      actual: 'the goroutine that holds the lock is blocked on a channel send or receive',
      hint: 'unlock before you send to or receive from a channel: the goroutine at the other end may need the lock first',
    },
  ],
  [
    /^goroutine \d+ \[sleep/,
    {
      message: 'a lock is held during a sleep',
      actual: 'the goroutine that holds the lock is sleeping',
      hint: 'unlock before time.Sleep, and lock again afterwards',
    },
  ],
  [
    /^goroutine \d+ \[(?:sync\.(?:RW)?Mutex|semacquire)/,
    {
      message: 'goroutines wait for each other’s locks',
      actual: 'the goroutine that holds the lock is waiting for another lock',
      hint: 'acquire locks in the same order everywhere, or use just one',
    },
  ],
];
