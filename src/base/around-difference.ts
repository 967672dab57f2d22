import { cutMiddle } from './cut-middle.ts';

/**
 * Shortens the long lines of a text. If two of them are long, they are taken for the sides of a comparison, and both keep the
 * place at which they first differ. Any other line keeps its ends. Each cut has a mark.
 */
export function aroundDifference(lines: readonly string[], mostChars: number): string[] {
  const [wanted, got] = sidesOf(lines, mostChars);
  if (wanted === undefined || got === undefined || wanted === got)
    return lines.map((line) => cutMiddle(line, mostChars));
  let same = 0;
  while (wanted[same] === got[same]) same++;
  const from = Math.max(0, same - (mostChars >> 1));
  const to = from + mostChars;
  const around = (line: string) => `${from > 0 ? '…' : ''}${line.slice(from, to)}${line.length > to ? '…' : ''}`;
  return lines.map((line) => (line === wanted || line === got ? around(line) : cutMiddle(line, mostChars)));
}

/** The first two long lines. The second side may also be short, if it is the beginning of the first. */
function sidesOf(lines: readonly string[], mostChars: number): (string | undefined)[] {
  const [first, second] = lines.filter(({ length }) => length > mostChars);
  return [first, second ?? lines.find((line) => line !== first && line !== '' && first?.startsWith(line))];
}
