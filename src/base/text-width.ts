import stringWidth from 'string-width';

/** Printable ASCII, and the punctuation, box drawing, marks and spinner of our own texts. Each of these characters takes one column. */
const NARROW = /^[ -~§·×→✓✗\u2010-\u2026\u2500-\u257f\u2800-\u28ff]*$/;
// biome-ignore lint/suspicious/noControlCharactersInRegex: a colour begins with ESC.
const COLOUR = /\u001b\[[\d;]*m/g;

/** The columns that a text takes in a terminal. Most texts need no search for emoji, which is slow. */
export function textWidth(text: string): number {
  const plain = text.replaceAll(COLOUR, '');
  return NARROW.test(plain) ? plain.length : stringWidth(text);
}
