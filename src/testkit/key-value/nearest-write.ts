import { type NearMiss, SHOWN_VALUE_CHARS } from '../lab-test/remarks.ts';

/**
 * Compares a long value that was never written with the written text that begins most like it. Undefined if there is no such
 * text, or if both are short.
 */
export function besideNearestWrite(value: string, written: readonly string[]): NearMiss | undefined {
  const commonChars = (text: string) => {
    let same = 0;
    while (same < text.length && text[same] === value[same]) same++;
    return same;
  };
  const nearest = written.reduce((best, text) => (commonChars(text) > commonChars(best) ? text : best), '');
  const same = commonChars(nearest);
  // The checker's sentence has all of a short value.
  if (same === 0 || Math.max(nearest.length, value.length) <= SHOWN_VALUE_CHARS) return undefined;
  return { value, written: nearest, same };
}
