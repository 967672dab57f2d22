import { ParseError } from 'porcupine-ts';

/** The longest map, in UTF-16 units. */
const MAP_LENGTH_MAX = 2 ** 27;

/** Text between two maps: the brackets of a list around them, commas, the name of a record, `#_`. */
const BETWEEN = /[\s,()[\]]+|#_|#[a-z][\w./$-]*|./gi;

const [QUOTE, BACKSLASH, NEWLINE, SEMICOLON, SLASH, HASH, OPEN, CLOSE, SPACE, TAB] = Array.from(
  '"\\\n;/#{} \t',
  (each) => each.charCodeAt(0),
);

/**
 * Cuts EDN or JSON that arrives in pieces into its outermost maps, without comments. The maps may follow each other or
 * stand in one list, and each may span several lines. Parsers of whole files would lose the line numbers.
 */
export class OuterMaps {
  readonly #expected: string;
  readonly #onMap: (text: string, line: number) => void;
  #inside: 'code' | 'string' | 'comment' = 'code';
  #depth = 0;
  #line = 1;
  /** The text of the open map, or else that since the last map or line end, and its first line. */
  #text = '';
  #textLine = 1;
  /** The last two characters. The last one is 0 if it was escaped. */
  #last = 0;
  #beforeLast = 0;
  #discards = 0;
  /** Lists that are open within a list that `#_` discards. */
  #discardedLists = 0;

  /** @param expected the words for such a map, for errors. */
  constructor(expected: string, onMap: (text: string, line: number) => void) {
    this.#expected = expected;
    this.#onMap = onMap;
  }

  /** @throws ParseError for anything but maps. */
  push(chunk: string): void {
    let from = 0;
    for (let at = 0; at < chunk.length; at++) {
      const code = chunk.charCodeAt(at);
      const isEscaped = this.#last === BACKSLASH && this.#inside !== 'comment';
      if (this.#inside === 'comment') {
        from = code === NEWLINE ? at : at + 1;
        if (code === NEWLINE) this.#inside = 'code';
      } else if (code === QUOTE && !isEscaped) {
        this.#inside = this.#inside === 'code' ? 'string' : 'code';
      } else if (this.#inside === 'code' && !isEscaped) {
        from = this.#onCode(chunk, from, at);
      }
      if (code === NEWLINE) this.#line++;
      this.#beforeLast = this.#last;
      this.#last = isEscaped ? 0 : code;
    }
    this.#text += chunk.slice(from);
    if (this.#text.length > MAP_LENGTH_MAX) {
      throw new ParseError(
        this.#textLine,
        `${this.#expected}, of at most ${MAP_LENGTH_MAX} characters`,
        'a longer one',
      );
    }
  }

  /** @throws ParseError for a map that is never closed. */
  end(): void {
    if (this.#depth > 0) throw new ParseError(this.#textLine, this.#expected, this.#text);
    this.#endBetween('');
  }

  /** Looks at a character outside of strings. Returns the start of the part of the chunk that is not yet in the text. */
  #onCode(chunk: string, from: number, at: number): number {
    const code = chunk.charCodeAt(at);
    const opener = this.#commentOpenedBy(code);
    if (opener > 0) {
      this.#text = (this.#text + chunk.slice(from, at + 1)).slice(0, -opener);
      this.#inside = 'comment';
      return at + 1;
    }
    if (this.#depth === 0 && (code === OPEN || code === NEWLINE)) {
      this.#endBetween(chunk.slice(from, at));
      if (code === OPEN) this.#depth++;
      return at;
    }
    if (code === OPEN) this.#depth++;
    if (code !== CLOSE || this.#depth === 0 || --this.#depth > 0) return from;
    const text = this.#text + chunk.slice(from, at + 1);
    this.#text = '';
    if (this.#discards === 0) this.#onMap(text, this.#textLine);
    else if (this.#discardedLists === 0) this.#discards--;
    return at + 1;
  }

  /** The length of the `;`, `//` or `# ` that ends with this character, or 0. A symbol may hold the last two. */
  #commentOpenedBy(code: number): number {
    if (code === SEMICOLON) return 1;
    const isPair = code === SLASH ? this.#last === SLASH : this.#last === HASH && (code === SPACE || code === TAB);
    return isPair && /[\0\s,"[\]{}]/.test(String.fromCharCode(this.#beforeLast)) ? 2 : 0;
  }

  #endBetween(rest: string): void {
    const text = (this.#text + rest).trim();
    this.#text = '';
    this.#textLine = this.#line;
    if (text === '') return;
    for (const [token] of text.matchAll(BETWEEN)) {
      if (token === '#_') this.#discards += this.#discardedLists === 0 ? 1 : 0;
      else if (/^[\s,()[\]]/.test(token)) this.#countDiscardedLists(token);
      else if (token.length === 1) throw new ParseError(this.#line, this.#expected, text);
    }
  }

  #countDiscardedLists(brackets: string): void {
    for (const bracket of brackets) {
      if (this.#discards === 0) return;
      if ('(['.includes(bracket)) this.#discardedLists++;
      if (')]'.includes(bracket) && --this.#discardedLists === 0) this.#discards--;
    }
  }
}
