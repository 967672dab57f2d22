import { cutMiddle } from './cut-middle.ts';

const CLOSERS: Readonly<Record<string, string>> = { '"': '"', "'": "'", '[': ']', '{': '}' };

/**
 * Shortens two values that are shown side by side, such as the expected and the actual one, or a variable before and after a change.
 * Both keep the place at which they first differ, so different values never look the same. Shortening each by itself cannot
 * promise that: two configurations often differ in the middle, and two logs at the end.
 *
 * Each cut has a mark, and a value keeps its quotes or brackets: `"…x 0 17 y"` and `"…x 0 17 yx 0 17 y"`.
 *
 * @param mostChars the greatest length of each result, at least 12.
 */
export function shortenPair(one: string, other: string, mostChars: number): [string, string] {
  if (one === other) return [cutMiddle(one, mostChars), cutMiddle(other, mostChars)];
  if (Math.max(one.length, other.length) <= mostChars) return [one, other];
  let same = 0;
  while (one[same] === other[same]) same++;
  const around = (text: string) => {
    const marks = CLOSERS[text.charAt(0)] === text.at(-1) && text.length > 1 ? 1 : 0;
    const [first, end] = [marks, text.length - marks];
    const room = mostChars - 2 * marks - 2;
    const from = Math.max(first, startOfCharacter(text, same - Math.floor(room / 3)));
    const to = Math.min(end, startOfCharacter(text, from + room));
    const kept = `${from > first ? '…' : ''}${text.slice(from, to)}${to < end ? '…' : ''}`;
    return `${text.slice(0, first)}${kept}${text.slice(end)}`;
  };
  return [around(one), around(other)];
}

/** A pair of surrogates is one character, which must not be cut in half. */
function startOfCharacter(text: string, offset: number): number {
  return /[\uDC00-\uDFFF]/.test(text.charAt(offset)) ? offset - 1 : offset;
}
