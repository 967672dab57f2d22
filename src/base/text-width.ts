import stringWidth from 'string-width';

/** Printable ASCII, and the punctuation and box drawing of our own texts. Each of these characters takes one column. */
const NARROW = /^[ -~§\u2010-\u2026\u2500-\u257f]*$/;

/** The columns that a text takes in a terminal. Most texts need no search for colours and emoji, which is slow. */
export function textWidth(text: string): number {
  return NARROW.test(text) ? text.length : stringWidth(text);
}
