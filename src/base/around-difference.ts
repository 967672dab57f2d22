import { cutMiddle } from './cut-middle.ts';
import { shortenPair } from './shorten-pair.ts';

/**
 * Shortens the long lines of a text. If two of them are long, they are taken for the sides of a comparison, and both keep the
 * place at which they first differ. Each cut has a mark.
 *
 * @param shorten shortens any other line.
 */
export function aroundDifference(
  lines: readonly string[],
  mostChars: number,
  shorten: typeof cutMiddle = cutMiddle,
): string[] {
  const [wanted, got] = sidesOf(lines, mostChars);
  if (wanted === undefined || got === undefined) return lines.map((line) => shorten(line, mostChars));
  const [shortWanted, shortGot] = shortenPair(wanted, got, mostChars);
  return lines.map((line) => (line === wanted ? shortWanted : line === got ? shortGot : shorten(line, mostChars)));
}

/** The first two long lines. The second side may also be short, if it is the beginning of the first. */
function sidesOf(lines: readonly string[], mostChars: number): (string | undefined)[] {
  const [first, second] = lines.filter(({ length }) => length > mostChars);
  return [first, second ?? lines.find((line) => line !== first && line !== '' && first?.startsWith(line))];
}
