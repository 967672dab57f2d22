import { NESTING_MAX } from '../../base/read-input.ts';
import { SHALLOW_VALUE, Unexpected } from './exact-json.ts';

/** A set of EDN. Its elements stand in the order of the text, which means nothing. */
export class EdnSet extends Array<unknown> {
  static override readonly [Symbol.species] = Array;
}

/** Keywords that are kept, so that each of them takes memory once. */
const KEYWORDS_MAX = 10_000;

const SPACE = 1;
const DELIMITER = 2;
/** The code of an ASCII character → {@link SPACE}, {@link DELIMITER} or 0. */
const KINDS = Uint8Array.from({ length: 128 }, (_, code) => {
  const character = String.fromCharCode(code);
  return /[\s,]/.test(character) ? SPACE : '()[]{}";'.includes(character) ? DELIMITER : 0;
});

const NUMBER = /^[+-]?\d+(?:\.\d*)?(?:[eE][+-]?\d+)?[NM]?$/;
const CONSTANTS = new Map([
  ['nil', null],
  ['true', true],
  ['false', false],
]);
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f' };
const keywords = new Map<string, string>();

/**
 * Reads one value of EDN, and what Clojure prints beyond it: records, `#object`, regular expressions, ratios, metadata.
 *
 * Vectors and lists become arrays, and maps become objects. A tag is dropped. Keywords, symbols, characters and numbers
 * that JavaScript would round become their text: a keyword keeps its colon, unless it is the key of a map.
 *
 * @throws SyntaxError for any other text, and Unexpected for too deep a value.
 * @see https://github.com/edn-format/edn
 */
export function parseEdn(text: string): unknown {
  return new EdnReader(text).whole();
}

/** A keyword without its colon; any other value as it is. */
export function nameOf<Other>(value: Other): Other | string {
  return typeof value === 'string' && value.startsWith(':') ? shared(value.slice(1)) : value;
}

/** A text that is equal for equal values: neither sets nor maps have an order. */
export function canonicalText(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null);
  if (value instanceof EdnSet) return `#{${value.map(canonicalText).sort()}}`;
  if (Array.isArray(value)) return `[${value.map(canonicalText)}]`;
  const entries = Object.entries(value).map(([key, item]) => `${JSON.stringify(key)}:${canonicalText(item)}`);
  return `{${entries.sort()}}`;
}

function shared(text: string): string {
  const known = keywords.get(text);
  if (known === undefined && keywords.size < KEYWORDS_MAX) keywords.set(text, text);
  return known ?? text;
}

class EdnReader {
  readonly #text: string;
  /** The items of all open collections. An array that is cut from here has no spare room, as a growing one would. */
  readonly #items: unknown[] = [];
  #at = 0;
  #depth = 0;

  constructor(text: string) {
    this.#text = text;
  }

  whole(): unknown {
    const value = this.#value();
    if (this.#peek() !== undefined) throw new SyntaxError('trailing characters after the value');
    return value;
  }

  /** The next character that is no space and no part of a comment or of a discarded value. */
  #peek(): string | undefined {
    const text = this.#text;
    for (;;) {
      while (this.#at < text.length && KINDS[text.charCodeAt(this.#at)] === SPACE) this.#at++;
      const character = text[this.#at];
      if (character === ';') this.#at = text.indexOf('\n', this.#at) + 1 || text.length;
      else if (character === '#' && text[this.#at + 1] === '_') this.#valueAfter(2);
      else return character;
    }
  }

  #valueAfter(characters: number): unknown {
    this.#at += characters;
    return this.#value();
  }

  #value(): unknown {
    if (++this.#depth > NESTING_MAX) throw new Unexpected(SHALLOW_VALUE);
    const value = this.#valueFrom(this.#peek());
    this.#depth--;
    return value;
  }

  #valueFrom(first: string | undefined): unknown {
    switch (first) {
      case '[':
        return this.#itemsUntil(']');
      case '(':
        return this.#itemsUntil(')');
      case '{':
        return this.#map('');
      case '"':
        return this.#string();
      case '#':
        return this.#dispatch();
      case '\\':
        return this.#token(2);
      case ':':
        return shared(this.#token(1));
      case '^':
        this.#valueAfter(1);
        return this.#value();
      case ']':
      case ')':
      case '}':
      case undefined:
        throw new SyntaxError('no value');
      default:
        return atomOf(this.#token(1));
    }
  }

  #dispatch(): unknown {
    const second = this.#text[++this.#at];
    if (second === '{') return EdnSet.from(this.#itemsUntil('}'));
    if (second === '"') return this.#string();
    const tag = this.#token(1);
    if (second === ':') return this.#map(`${tag.slice(1)}/`);
    return second === '#' || second === "'" ? `#${tag}` : this.#value();
  }

  #itemsUntil(end: string): unknown[] {
    const start = this.#items.length;
    for (this.#at++; this.#peek() !== end;) this.#items.push(this.#value());
    this.#at++;
    return this.#items.splice(start);
  }

  #map(namespace: string): Record<string, unknown> {
    if (this.#peek() !== '{') throw new SyntaxError('no map');
    const map: Record<string, unknown> = {};
    for (this.#at++; this.#peek() !== '}';) {
      const key = nameOf(this.#value());
      const name = typeof key === 'string' ? namespace + key : canonicalText(key);
      map[name === '__proto__' ? `:${name}` : name] = this.#value();
    }
    this.#at++;
    return map;
  }

  #string(): string {
    const text = this.#text;
    const start = ++this.#at;
    for (; text[this.#at] !== '"'; this.#at += text[this.#at] === '\\' ? 2 : 1) {
      if (this.#at >= text.length) throw new SyntaxError('an unterminated string');
    }
    return text
      .slice(start, this.#at++)
      .replace(/\\(u[\da-fA-F]{4}|.)/gs, (_, code: string) =>
        code.length > 1 ? String.fromCharCode(Number.parseInt(code.slice(1), 16)) : (ESCAPES[code] ?? code),
      );
  }

  /** @param least the number of characters that belong to the token in any case. */
  #token(least: number): string {
    const text = this.#text;
    const start = this.#at;
    let end = start + least;
    while (end < text.length && !KINDS[text.charCodeAt(end)]) end++;
    this.#at = end;
    return text.slice(start, end);
  }
}

function atomOf(token: string): unknown {
  if (!NUMBER.test(token)) return CONSTANTS.has(token) ? CONSTANTS.get(token) : token;
  const digits = token.endsWith('N') || token.endsWith('M') ? token.slice(0, -1) : token;
  const number = Number(digits);
  return Number.isSafeInteger(number) || /[.eE]/.test(digits) ? number : digits.replace('+', '');
}
