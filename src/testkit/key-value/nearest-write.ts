import { quotedAroundDifference } from '../../base/around-difference.ts';
import { showNumber } from '../../base/show-number.ts';

/** The checker's sentence has all of a value up to this length. */
const WHOLE_CHARS = 40;

/**
 * Compares a long value that was never written with the written text that begins most like it. Undefined if there is no such
 * text, or if both are short.
 */
export function besideNearestWrite(value: string, written: readonly string[]): string | undefined {
  const commonChars = (text: string) => {
    let same = 0;
    while (same < text.length && text[same] === value[same]) same++;
    return same;
  };
  const nearest = written.reduce((best, text) => (commonChars(text) > commonChars(best) ? text : best), '');
  const same = commonChars(nearest);
  if (same === 0 || Math.max(nearest.length, value.length) <= WHOLE_CHARS) return undefined;
  const [wanted, got] = quotedAroundDifference(nearest, value, WHOLE_CHARS);
  const [wantedChars, gotChars, offset] = [nearest.length, value.length, same].map((count) => showNumber(count));
  return `the value ${got} (${gotChars} characters) differs at offset ${offset} from ${wanted} (${wantedChars} characters), which was written`;
}
