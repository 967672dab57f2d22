import { NOTE } from '../effects/format.ts';
import { WORDS_PER_FIELD } from './mailbox.ts';

/** Frames of one place. */
const FRAMES_MAX = 16;

/**
 * The notes for the places that a program has written down in a step (`src/sdk/go/node/places.go`).
 *
 * @param length the number of its fields from the address on.
 * @param framesOf tells the frames of a place, as a JSON text.
 */
export function placeNotes(
  words: ArrayLike<number>,
  { address, length }: { address: number; length: number },
  framesOf: (numbers: string) => string,
): string {
  let notes = '';
  const end = address / 4 + WORDS_PER_FIELD * length;
  for (let at = address / 4; at < end; ) {
    const count = Math.min(words[at + WORDS_PER_FIELD]!, FRAMES_MAX);
    let numbers = '';
    for (let index = 0; index < count; index++) numbers += ` ${words[at + WORDS_PER_FIELD * (2 + index)]}`;
    const stack = framesOf(numbers);
    if (stack !== '""') notes += `${NOTE.place}${words[at]}\t${stack}\n`;
    at += WORDS_PER_FIELD * (2 + count);
  }
  return notes;
}
