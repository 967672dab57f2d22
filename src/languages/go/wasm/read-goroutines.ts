import type { WaitingGoroutines } from '../../../harness/nodes/runtime.ts';
import { FOR_REPLY, inGroups } from '../../../testkit/lab-test/waiting-goroutines.ts';
import { isOurQuestion, studentStack } from './describe-panic.ts';

/** Tells whether a frame is in a student's file. Only a graded run knows these files. Elsewhere, their names have to tell. */
type IsStudents = (frame: string) => boolean;

const FRAMES_MAX = 4;
/** A program can print any dump, so at most this many different stacks are kept of one. */
const STACKS_MAX = 50;

/** Frames of tests, of MIT's testers, and of the packages of Go that they run in. */
const OF_TESTER =
  /(_test|_testmain|\/config|\/test|\/testutil|\/raft1\/(server|proxy))\.go:|[(/](tester1|kvtest1|testing|net|main)\//;
/** The frames that only dispatch an RPC, or have started the goroutine. */
const OUTSIDE_TASK = /^(reflect\.Value\.call\(|created by )[\s\S]*/m;
const OF_RAFT = /\/raft\d?\/[^/]+$/;

/**
 * What a goroutine waits for, by the first pattern that its dump matches. `endsByItself`: time ends the wait. Our own code also
 * parks goroutines, in a hold or a busy loop, so a sleep counts only if the program has asked for it.
 */
const WAITS = [
  { pattern: /\.\(\*(?:ClientEnd|Clnt|Client)\)\.Call\(/, words: FOR_REPLY, endsByItself: true },
  { pattern: /^time\.Sleep\(.*\n.*\n(?!runtime\.|\S*labsnode\.)/m, words: 'in time.Sleep', endsByItself: true },
  { pattern: /^goroutine \d+ \[chan send/, words: 'to send on a channel' },
  { pattern: /^goroutine \d+ \[chan receive.*\n(?!\S*labsnode\.)/, words: 'to receive from a channel' },
  { pattern: /^goroutine \d+ \[select/, words: 'in a select' },
  { pattern: /^goroutine \d+ \[sync\.Cond/, words: 'on a sync.Cond' },
  { pattern: /^sync\.\(\*(?:RW)?Mutex\)\.R?Lock\(|^goroutine \d+ \[sync\.(?:RW)?Mutex/m, words: 'for a lock' },
  { pattern: /^sync\.\(\*WaitGroup\)\.Wait\(/m, words: 'for a WaitGroup' },
];
/** A goroutine that could run is of interest only if the test waits for it. */
const RUNNABLE = { words: 'for its turn to run', endsByItself: true };

/**
 * Groups the student's goroutines by their stacks. They are listed from the outside in: the test's calls, the handlers of a
 * service, its other goroutines, and then those of Raft.
 *
 * @param dump the stacks of goroutines, as Go's runtime prints them.
 */
export function waitingGoroutines(dump: string, isStudents?: IsStudents): WaitingGoroutines[] {
  return inGroups(dump.split('\n\n').flatMap((text) => readGoroutine(text, isStudents) ?? [])).slice(0, STACKS_MAX);
}

/** The innermost frames of a goroutine that are the student's. */
export function ownFrames(goroutine: string, isStudents?: IsStudents): string[] {
  return studentStack(goroutine)
    .split('\n')
    .filter((frame) => frame !== '' && (isStudents?.(frame) || !OF_TESTER.test(frame)))
    .slice(0, FRAMES_MAX);
}

/** The calls of the tester into the student's code, with those of older goroutines first. The caller is the test's own line, if the stack has one. */
export function openCalls(dump: string, isStudents?: IsStudents): [callee: string, caller: string][] {
  const idOf = (goroutine: string) => Number(/^goroutine (\d+)/.exec(goroutine)?.[1] ?? 0);
  const calling = dump.split('\n\n').filter((text) => taskOf(text, isStudents) === 'call');
  return calling
    .sort((a, b) => idOf(a) - idOf(b))
    .flatMap((text): [string, string][] => {
      const frames = studentStack(text.replace(OUTSIDE_TASK, '')).split('\n');
      const at = frames.findLastIndex((frame) => isStudents?.(frame) || !OF_TESTER.test(frame));
      const [callee, caller] = [frames[at], frames.findLast((frame) => frame.includes('_test.go:')) ?? frames[at + 1]];
      return callee && caller ? [[callee, caller]] : [];
    });
}

function readGoroutine(text: string, isStudents: IsStudents | undefined): WaitingGoroutines | undefined {
  const frames = ownFrames(text, isStudents);
  const outermost = frames.findLast((frame) => frame.trimStart().startsWith('at '));
  if (outermost === undefined) return undefined;
  const task = taskOf(text, isStudents);
  const wait = WAITS.find(({ pattern }) => pattern.test(text)) ?? (task === 'call' ? RUNNABLE : undefined);
  if (wait === undefined || (task === 'background' && isOurQuestion(frames))) return undefined;
  const { words, endsByItself = false } = wait;
  return { task, waits: words, endsByItself, isOfRaft: OF_RAFT.test(outermost), stack: frames.join('\n'), count: 1 };
}

/** The tester of 2026 calls Raft through an RPC to its own code, so the direct caller of the student's code decides. */
function taskOf(goroutine: string, isStudents: IsStudents | undefined): WaitingGoroutines['task'] {
  const caller = studentStack(goroutine.replace(OUTSIDE_TASK, '')).split('\n').at(-1);
  if (caller !== undefined && OF_TESTER.test(caller) && !isStudents?.(caller)) return 'call';
  if (/^reflect\.Value\.call\(/m.test(goroutine)) return 'handler';
  return goroutine.includes('/labsnode.work.') ? 'call' : 'background';
}
