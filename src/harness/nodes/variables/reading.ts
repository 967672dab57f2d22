/**
 * A probe is an expression that `src/failures/prints` has put into the student's code, and a reading is one value of it. A node logs
 * a reading at this level, as the probe's number, the reading's kind, and a text.
 */
export const READING_LEVEL = 'reading';

export const READING = { value: '=', error: '!', tooMany: '+' } as const;

export const READINGS_MAX = {
  /** Of one probe on one node. */
  perMs: 100,
  /** A record keeps at least so many of its last readings. */
  perRun: 200_000,
} as const;

/** The approximate length of a value's text. */
export const READING_CHARS = 160;
/** No more items of a collection fit into that text. */
export const READING_ITEMS = 54;
