import type { RecordedSave, TextId } from './run-record.ts';
import { differenceOf, textAfter } from './saved-text.ts';

/** Longer texts are cut: a student may print or send anything. */
const TEXT_CHARS_MAX = 100_000;
/** Limit of all texts of a run together. New ones are then cut to {@link LATE_TEXT_CHARS}. */
const ALL_TEXT_CHARS_MAX = 60_000_000;
const LATE_TEXT_CHARS = 200;

/** Keeps every text once, and all of them within limits. */
export class TextTable {
  readonly list: string[] = [];
  readonly #ids = new Map<string, TextId>();
  readonly #saved = new Map<number, string>();
  #chars = 0;

  idOf(text: string): TextId {
    const cut = this.#cut(text);
    let id = this.#ids.get(cut);
    if (id === undefined) {
      const own = this.#own(cut);
      id = this.list.push(own) - 1;
      this.#ids.set(own, id);
    }
    return id;
  }

  /** The state that a node saves, as its difference from the node's state before. */
  saveOf(node: number, state: string): RecordedSave {
    const before = this.#saved.get(node) ?? '';
    const whole = differenceOf(before, state);
    const isCut = this.#cut(whole.rest) !== whole.rest;
    const save = isCut ? { kept: whole.kept, rest: this.#cut(state.slice(whole.kept)) } : whole;
    // The next difference must refer only to characters that the record has.
    this.#saved.set(node, isCut ? textAfter(before, save) : state);
    return { ...save, rest: this.#own(save.rest) };
  }

  #cut(text: string): string {
    const most = this.#chars < ALL_TEXT_CHARS_MAX ? TEXT_CHARS_MAX : LATE_TEXT_CHARS;
    return text.length > most ? `${text.slice(0, most)}…` : text;
  }

  /** A string of its own: a part of another string would keep all of that one. */
  #own(text: string): string {
    this.#chars += text.length;
    return ` ${text}`.slice(1);
  }
}
