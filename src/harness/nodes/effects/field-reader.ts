import { RUN_LIMITS } from '../../run-limits.ts';
import { ProtocolViolation } from '../protocol.ts';
import { LIMIT, NOTE } from './format.ts';

const NEWLINE = 10;

/**
 * Reads the fields of effects from left to right. Every method consumes its field and the separator behind it.
 *
 * Whatever a node sends is hostile until proven otherwise: a field that is not as announced is a protocol violation.
 */
export class FieldReader {
  position = 0;
  readonly #text: string;
  #start = 0;

  constructor(text: string) {
    this.#text = text;
  }

  get isAtEnd(): boolean {
    return this.position >= this.#text.length;
  }

  /** The letter that a line begins with. */
  letter(): string {
    this.#start = this.position;
    return this.#text.charAt(this.position++);
  }

  /** The line that was begun last, shortened, for messages. */
  line(): string {
    return this.#text.slice(this.#start, this.#start + 80);
  }

  /** A non-negative integer, then a tab. */
  integer(): number {
    return this.#digits(9);
  }

  /** An integer that may be negative, then a tab. */
  signedInteger(): number {
    const isNegative = this.#text[this.position] === '-';
    if (isNegative) this.position++;
    const value = this.integer();
    return isNegative ? -value : value;
  }

  /** A non-negative integer, then the end of the line. */
  lastInteger(): number {
    return this.#digits(NEWLINE);
  }

  /** A timer's delay in whole ms, then the end of the line. */
  lastDelay(): number {
    const text = this.rest();
    if (!/^\d+(\.\d{1,3})?$/.test(text)) this.#refuse('a delay that is not a number of milliseconds');
    const delayMs = Number(text);
    if (delayMs > LIMIT.timerDelayMs) this.#refuse(`a timer of ${delayMs} ms`);
    return delayMs;
  }

  word(): string {
    const end = this.#text.indexOf('\t', this.position);
    if (end < 0 || end === this.position) this.#refuse('a missing name');
    if (end - this.position > LIMIT.methodChars) this.#refuse(`a name of more than ${LIMIT.methodChars} characters`);
    const word = this.#text.slice(this.position, end);
    if (word.includes('\n')) this.#refuse('a missing name');
    this.position = end + 1;
    return word;
  }

  /** Everything up to the end of the line. */
  rest(): string {
    const end = this.#text.indexOf('\n', this.position);
    if (end < 0) this.#refuse('an effect without an end');
    if (end - this.position > RUN_LIMITS.messageChars) this.#refuse(`a message of ${end - this.position} characters`);
    const rest = this.#text.slice(this.position, end);
    this.position = end + 1;
    return rest;
  }

  blob(length: number): string {
    if (this.position + length > this.#text.length) this.#refuse('a blob of another length than announced');
    const blob = this.#text.slice(this.position, this.position + length);
    this.position += length;
    return blob;
  }

  lastBlob(length: number): string {
    const blob = this.blob(length);
    if (this.#text.charCodeAt(this.position++) !== NEWLINE) this.#refuse('a blob of another length than announced');
    return blob;
  }

  #digits(separator: number): number {
    const text = this.#text;
    let position = this.position;
    let value = 0;
    for (;;) {
      const digit = text.charCodeAt(position) - 48;
      if (!(digit >= 0 && digit <= 9)) break;
      value = value * 10 + digit;
      position++;
    }
    if (position === this.position || text.charCodeAt(position) !== separator || value > Number.MAX_SAFE_INTEGER) {
      this.#refuse('something that is not a whole number');
    }
    this.position = position + 1;
    return value;
  }

  #refuse(what: string): never {
    throw new ProtocolViolation(`the node sent ${what} in ${JSON.stringify(this.line())}`);
  }
}

/** The notes of a step that have this letter (`NOTE`). @throws ProtocolViolation for any note that cannot be read. */
export function notesOf(letter: string, notes: string): { position: number; text: string }[] {
  const found = [];
  for (const reader = new FieldReader(notes); !reader.isAtEnd;) {
    const isWanted = reader.letter() === letter;
    const note = { position: reader.integer(), text: reader.rest() };
    if (isWanted) found.push(note);
  }
  return found;
}

/** The texts that a step has logged at one level. */
export function loggedAt(level: string, notes: string): string[] {
  const entries = notesOf(NOTE.log, notes).filter(({ text }) => text.startsWith(`${level}\t`));
  return entries.map(({ text }) => String(JSON.parse(text.slice(level.length + 1))));
}
