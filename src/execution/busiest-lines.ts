import type { BusyLine } from '../labs/lab-test/describe-busy.ts';
import type { StackMap } from '../submission/stack-map.ts';
import type { Profile } from './messages.ts';

/** The student's lines with their shares of the samples, the busiest one first. A call of a library counts for its line. */
export function busiestLines(samples: Profile['samples'], map: StackMap): BusyLine[] {
  const lines = new Map<string, Omit<BusyLine, 'share'> & { count: number }>();
  let total = 0;
  for (const [stack, count] of samples) {
    const { frames, places } = map.mapStack(stack);
    const [[frame], [place]] = [frames, places];
    if (frame === undefined || place === undefined) continue;
    const key = `${place.file}:${place.line}`;
    const line = lines.get(key) ?? { frame, stack, count: 0 };
    lines.set(key, { ...line, count: line.count + count });
    total += count;
  }
  return [...lines.values()]
    .sort((a, b) => b.count - a.count)
    .map(({ frame, stack, count }) => ({ frame, stack, share: count / total }));
}
