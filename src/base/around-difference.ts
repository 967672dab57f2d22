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

/** Two strings in quotes. Long ones begin at the same place, shortly before their first difference. */
export function quotedAroundDifference(one: string, other: string, mostChars: number): [string, string] {
  let same = 0;
  while (same < one.length && one[same] === other[same]) same++;
  const from = Math.max(one.length, other.length) <= mostChars ? 0 : Math.max(0, same - Math.floor(mostChars / 3));
  const quote = (text: string) => {
    const rest = text.slice(from, from + mostChars);
    return JSON.stringify(`${from > 0 ? '…' : ''}${rest}${text.length > from + mostChars ? '…' : ''}`);
  };
  return [quote(one), quote(other)];
}
