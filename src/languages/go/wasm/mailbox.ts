import { RandomStream } from '../../../base/random.ts';
import { NOTE } from '../../../harness/nodes/effects/format.ts';
import type { GoInstance } from './go-instance.ts';

/**
 * The data that a Go program and its host share: a block of eight-byte fields in the module's memory
 * (src/languages/go/guest/node/mailbox.go), and the kinds of events that pass between the two beside those of the node protocol.
 */
export const FIELD = {
  /** Address and capacity of the buffer for an event's texts. */
  in: 0,
  inCapacity: 1,
  kind: 2,
  /** The node that the event is for. */
  node: 3,
  a: 4,
  b: 5,
  /** Lengths of the event's texts. */
  c: 6,
  d: 7,
  /** The effects of the event's node. */
  out: 8,
  outLength: 9,
  /** 1: the program has not yet said its term and role, because a lock is held. */
  isSampled: 10,
  /** Number of answers from outside for which the program waits. */
  waiting: 11,
  stacks: 12,
  stacksLength: 13,
  /** An address: there is written where the program's memory ends so far. */
  memoryEnd: 14,
  /** 1: the host wants to know where each effect comes from. */
  notesPlaces: 15,
  /** Address and number of the words that tell it: for each effect its position, the number of frames, and these. */
  places: 16,
  placesLength: 17,
  /** Virtual time, whole ms. */
  now: 18,
  /** 1: the program only runs constructors, and each of its nodes goes on in a copy. */
  isMaker: 19,
  /** 1: the constructor of the event's node has returned. */
  isMade: 20,
  /** 1: the node's seed decides the order of its goroutines. */
  drawsOrder: 21,
  /** Address of the table of the values at which the variables begin. */
  roots: 22,
  /** `BootConfig.traits`. */
  traits: 23,
  /** 1: the program shows its state to invariants. */
  showsState: 24,
} as const;

/** Fields of the mailbox have eight bytes, of which the lower four are used. */
const WORDS_PER_FIELD = 2;
/** Frames of one place. */
const FRAMES_MAX = 16;

export type Field = (typeof FIELD)[keyof typeof FIELD];

/** The host's side of a program's mailbox. */
export class Mailbox {
  /** In words; 0 until the program has opened it. */
  address: number;
  readonly #instance: GoInstance;

  constructor(instance: GoInstance, address: number) {
    this.#instance = instance;
    this.address = address;
  }

  get isOpen(): boolean {
    return this.address !== 0;
  }

  read(field: Field): number {
    return this.isOpen ? (this.#instance.words[this.address + WORDS_PER_FIELD * field] ?? 0) : 0;
  }

  write(field: Field, value: number): void {
    this.#instance.words[this.address + WORDS_PER_FIELD * field] = value;
  }

  writeEvent(kind: number, a: number, b: number, c: number, d: number): void {
    this.write(FIELD.kind, kind);
    this.write(FIELD.a, a);
    this.write(FIELD.b, b);
    this.write(FIELD.c, c);
    this.write(FIELD.d, d);
  }

  /** Tells whether texts of this size would lie inside the program's memory. */
  hasRoomFor(size: number): boolean {
    return this.read(FIELD.in) + size <= this.#instance.bytes.length;
  }

  writeTexts(c: string, d: string): void {
    const at = this.read(FIELD.in);
    // Without a length nothing is written into a buffer that goes on for more than 2 GB.
    if (c !== '') this.#instance.bytes.write(c, at, c.length, 'latin1');
    if (d !== '') this.#instance.bytes.write(d, at + c.length, d.length, 'latin1');
  }

  /**
   * The notes for the places that the program has written down in a step (`src/languages/go/guest/node/places.go`).
   *
   * @param framesOf tells the frames of a place, as a JSON text.
   */
  takePlaceNotes(framesOf: (numbers: string) => string): string {
    const { words } = this.#instance;
    const start = this.read(FIELD.places) / 4;
    const end = start + WORDS_PER_FIELD * this.read(FIELD.placesLength);
    let notes = '';
    for (let at = start; at < end;) {
      const count = Math.min(words[at + WORDS_PER_FIELD]!, FRAMES_MAX);
      let numbers = '';
      for (let index = 0; index < count; index++) numbers += ` ${words[at + WORDS_PER_FIELD * (2 + index)]}`;
      const stack = framesOf(numbers);
      if (stack !== '""') notes += `${NOTE.place}${words[at]}\t${stack}\n`;
      at += WORDS_PER_FIELD * (2 + count);
    }
    this.write(FIELD.placesLength, 0);
    return notes;
  }
}

export const HOST_EVENT = {
  /** All goroutines wait: a moment to ask the program for its term and role. */
  sample: 20,
  /** a: the size of the texts of the next event. */
  grow: 21,
  /** Asks what every goroutine does. */
  stacks: 22,
  /** Asks for the functions and lines of frames. */
  frames: 23,
  /** Asks who has and wants which lock, and for a loop that never pauses. */
  stall: 24,
  /** b: a seed. The program is a copy now, in which the event's node goes on alone. */
  apart: 25,
  /** a: the number of a case. Runs it in `src/languages/go/guest/canary`. */
  canary: 26,
  /** a: a seed, or 0; c: a list. The holds of the node that boots or goes on alone next. */
  holds: 30,
  /** A step of a server that has left the run. The program sets b to 1 if it has something to kill. */
  kill: 31,
} as const;

/** A node's seed as Go takes it. */
export function numberOf(seed: string): number {
  return new RandomStream(seed, 'boot').int(0, 2 ** 31 - 1);
}
