import { INLINED } from '../../harness/nodes/bundle-error.ts';
import { placesIn, type SourcePlace } from '../../runner/submission/stack-map.ts';
import { STEPS_END } from '../../testkit/lab-test/failure.ts';
import { type RunFailure, stuckIn, TEST_PASSES, thrownIn } from '../../testkit/lab-test/test-run.ts';

export type NotedPlace = SourcePlace & { note?: string | undefined };

/** A place of a stack, the name of its function, and what the stack's title says that the goroutine has done there. */
type Frame = SourcePlace & { name: string; note: string | undefined; isInlined: boolean };

/**
 * The lines that a failure proves by itself, with that of its heading first: those of a panic, a race or a lock that is
 * held. The places of its remarks are not among them, because a warning may be harmless.
 *
 * @param isInHelper tells whether an inner frame is left out, so that its caller takes its place.
 * @param isAccessor tells the same of a frame that Go has inlined.
 */
export function placesOfStack(
  failure: RunFailure,
  isInHelper: (frame: SourcePlace) => boolean = () => false,
  isAccessor: (frame: SourcePlace) => boolean = () => true,
): Frame[] {
  const { stack, property, cause } = failure;
  const isOriginal = property === TEST_PASSES;
  if (isOfProfile(failure) || (isOriginal && cause !== 'deadlock' && thrownIn(failure) === undefined)) return [];
  const all = framesIn(stack);
  // The tester's own stack comes before the first title.
  const stacks = all
    .slice(isOriginal && all.length > 1 ? 1 : 0)
    .filter(({ length }) => length > 0)
    .map((frames) => frames.slice(frames.findIndex((frame) => !(frame.isInlined && isAccessor(frame)))))
    .map((frames) => frames.slice(frames.findIndex((frame) => !isInHelper(frame))));
  const [first = [], second] = stacks;
  if (second === undefined) return first.map((each) => ({ ...each, note: undefined }));
  const innermost = stacks.flatMap((each) => each.slice(0, 1));
  return stuckIn(failure) || cause === 'deadlock' ? [...whereHeld(first, second), ...innermost] : innermost;
}

/** Tells whether a failure's stack is only the busiest one of a profile. Its lines may be innocent. */
export function isOfProfile(failure: RunFailure): boolean {
  const { property, cause } = failure;
  return cause === 'cpu-limit' || (property === STEPS_END && cause === undefined && !stuckIn(failure));
}

/** The line at which the function that has taken a lock blocks, or calls what blocks. A `return` with the lock comes before its Lock. */
function whereHeld(taken: readonly Frame[], now: readonly Frame[]): Frame[] {
  return taken.flatMap((one) => now.filter(({ name, line }) => name === one.name && line > one.line)).slice(0, 1);
}

/** The stacks in a text. Each frame is called by the next one, although a panic's text lists inlined frames after their caller. */
export function framesIn(text: string): Frame[][] {
  const stacks: Frame[][] = [[]];
  let note: string | undefined;
  for (const frame of text.split('\n')) {
    const [place] = placesIn(frame);
    if (place === undefined) {
      stacks.push([]);
      note = /^goroutine \d+ ([\w ]+)$/.exec(frame)?.[1]?.replace(/^is now$/, 'blocks with the lock');
      continue;
    }
    const name = frame.slice(0, frame.lastIndexOf(place.file));
    const isInlined = name.includes(INLINED);
    stacks.at(-1)?.[isInlined ? 'unshift' : 'push']({ ...place, note, name, isInlined });
  }
  return stacks;
}
