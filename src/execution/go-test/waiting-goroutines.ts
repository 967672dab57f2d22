import { groupsOf } from '../../base/group-by.ts';
import { studentStack } from '../../harness/nodes/go/describe-panic.ts';
import type { Remark } from '../../testkit/lab-test/failure.ts';

const STACKS_MAX = 3;
const FRAMES_MAX = 4;
/** Frames of tests, of MIT's testers, and of the packages of Go that they run in. */
const OF_TESTER = /(_test|\/config|\/test|\/testutil)\.go:|[(/](tester1|kvtest1|testing|net)\//;

/** A pattern in a goroutine's dump → what the goroutine waits for. The first match counts. */
const WAITS: readonly (readonly [RegExp, string])[] = [
  [/\.\(\*(?:ClientEnd|Clnt)\)\.Call\(|^net\/rpc\.\(\*Client\)\.Call\(/m, 'for the reply to an RPC'],
  [/^goroutine \d+ \[sleep/, 'in time.Sleep'],
  [/^goroutine \d+ \[chan send/, 'to send on a channel'],
  [/^goroutine \d+ \[chan receive/, 'to receive from a channel'],
  [/^goroutine \d+ \[select/, 'in a select'],
  [/^goroutine \d+ \[sync\.Cond/, 'on a sync.Cond'],
  [/^goroutine \d+ \[sync\.(?:RW)?Mutex/, 'for a lock'],
  [/^sync\.\(\*WaitGroup\)\.Wait\(/m, 'for a WaitGroup'],
];

/**
 * Tells where the student's goroutines stand in a test that has not ended. Calls by the test come first, and then the places with
 * the most goroutines. A server's idle loop is alone at its place, so it comes last.
 *
 * @param dump the stacks of all goroutines, as Go's runtime prints them.
 * @param isStudents knows the student's files only in a graded run. Elsewhere, their names have to tell.
 */
export function waitingGoroutines(dump: string, isStudents: (frame: string) => boolean): Remark[] {
  const waiting = dump.split('\n\n').flatMap((goroutine) => {
    const frames = studentStack(goroutine).split('\n');
    const stack = frames
      .filter((frame) => isStudents(frame) || !OF_TESTER.test(frame))
      .slice(0, FRAMES_MAX)
      .join('\n');
    const [, reason] = WAITS.find(([pattern]) => pattern.test(goroutine)) ?? [];
    const isCalled = frames.some((frame) => /_test\.go:\d+/.test(frame));
    return stack === '' || reason === undefined ? [] : { stack, reason, isCalled };
  });
  return groupsOf(waiting, ({ stack }) => stack)
    .sort((a, b) => Number(b[0].isCalled) - Number(a[0].isCalled) || b.length - a.length)
    .slice(0, STACKS_MAX)
    .map(([{ stack, reason }, ...others]) => ({
      text: `at the end, ${others.length === 0 ? 'a goroutine waits' : `${others.length + 1} goroutines wait`} ${reason}`,
      stack,
      isWait: true,
    }));
}
