import type { Originals } from '../../submission/go/go-test/originals.ts';
import { openCalls } from '../../testkit/lab-test/waiting-goroutines.ts';

/** A dump does not tell when a call began, so of several calls, this describes that of the oldest goroutine. */
export function describeOpenCall(dump: string, originals: Originals): string | undefined {
  const [first, ...others] = openCalls(dump, (frame) => originals.isStudents(frame));
  if (first === undefined) return undefined;
  const { frames } = originals.stackMap(originals.root).mapStack(first.join('\n'));
  const [callee, caller] = frames.map((frame) => frame.replace(/^\s*at /, ''));
  const more = others.length === 0 ? '' : '; other calls are open, too';
  return callee && caller && `${caller} is waiting for its call of ${callee}${more}`;
}
