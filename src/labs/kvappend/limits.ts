/** The course has values of 10 MB and 1,000 appends. Smaller numbers show the same growth. */
export const LARGE_BYTES = 256_000;
export const LEFT_OVER_BYTES = LARGE_BYTES / 2;
/** Two appends need their size twice for the value, and once for the answer to the second one. */
export const APPEND_FACTOR = 3.5;
export const TWO_APPENDS_BYTES = APPEND_FACTOR * LARGE_BYTES;

/** The course allows 200 bytes. A hash table of another size may have twice the room for each entry. */
export const WRITER_BYTES = 400;
export const READER_BYTES = 10;
