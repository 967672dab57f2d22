import { RUN_LIMITS } from '../../run-limits.ts';
import { ProtocolViolation } from '../protocol.ts';
import { FieldReader, notesOf } from './field-reader.ts';
import { EFFECT, type Effects, NOTE } from './format.ts';

/** Receives a step's effects in order; returns false to discard the rest of the step (a crash between two effects). */
export type EffectSink = Effects<boolean>;

/**
 * Hands each effect of `text` to `sink`, in order, and each note between the effects that it was made between.
 *
 * @throws ProtocolViolation at the first malformed effect; the effects before it have been handed over.
 */
export function readEffects(text: string, sink: EffectSink, notes = ''): void {
  if (text.length + notes.length > RUN_LIMITS.stepChars) {
    throw new ProtocolViolation(
      `one step produced ${text.length + notes.length} characters, more than ${RUN_LIMITS.stepChars}`,
    );
  }
  const reader = new FieldReader(text);
  const queue = notes === '' ? undefined : new NoteQueue(notes);
  for (let count = 0; !reader.isAtEnd; count++) {
    if (count === RUN_LIMITS.effectsPerStep)
      throw new ProtocolViolation(`one step produced more than ${count} effects`);
    if (queue?.handOver(reader.position, sink) === false || !readEffect(reader, sink)) return;
  }
  queue?.handOver(Number.POSITIVE_INFINITY, sink);
}

function readEffect(reader: FieldReader, sink: EffectSink): boolean {
  switch (reader.letter()) {
    case EFFECT.send:
      return sink.send(reader.integer(), reader.integer(), reader.word(), reader.rest());
    case EFFECT.reply:
      return sink.reply(reader.integer(), reader.rest());
    case EFFECT.setTimer:
      return sink.setTimer(reader.integer(), reader.lastDelay());
    case EFFECT.clearTimer:
      return sink.clearTimer(reader.lastInteger());
    case EFFECT.persistState:
      return sink.persist(reader.integer(), reader.lastBlob(reader.integer()), undefined);
    case EFFECT.persistBoth: {
      const kept = reader.integer();
      const restLength = reader.integer();
      const snapshotLength = reader.integer();
      const rest = reader.blob(restLength);
      return sink.persist(kept, rest, reader.lastBlob(snapshotLength));
    }
    case EFFECT.apply:
      return sink.apply(reader.integer(), reader.integer(), reader.rest());
    case EFFECT.applySnapshot: {
      const applyId = reader.integer();
      // Some Rafts in Go give the empty snapshot before their first entry the index or term -1.
      const index = reader.signedInteger();
      const term = reader.signedInteger();
      const snapshot = reader.lastBlob(reader.integer());
      return sink.applySnapshot(applyId, snapshot === '' ? Math.max(index, 0) : index, term, snapshot);
    }
    case EFFECT.returned:
      return sink.returned(reader.integer(), reader.rest());
    case EFFECT.role:
      return sink.role(reader.integer(), reader.lastInteger() === 1);
    case EFFECT.observe:
      return sink.observe(reader.word(), reader.rest());
    case EFFECT.request:
      return sink.request(reader.integer(), reader.word(), reader.rest());
    case EFFECT.news:
      return sink.news(reader.lastInteger());
    case EFFECT.exit:
      return sink.exit(reader.lastInteger());
    default:
      throw new ProtocolViolation(`unknown effect ${JSON.stringify(reader.line())}`);
  }
}

/** The notes of a step that have not been handed over yet. */
class NoteQueue {
  readonly #reader: FieldReader;
  #letter = '';
  #position = 0;

  constructor(notes: string) {
    this.#reader = new FieldReader(notes);
    this.#next();
  }

  /** Hands over what was noted before the effect that begins at `position`; false: the rest never happens. */
  handOver(position: number, sink: EffectSink): boolean {
    while (this.#position <= position) {
      if (!readNote(this.#letter, this.#reader, sink)) return false;
      this.#next();
    }
    return true;
  }

  #next(): void {
    const { isAtEnd } = this.#reader;
    this.#letter = isAtEnd ? '' : this.#reader.letter();
    this.#position = isAtEnd ? Number.NaN : this.#reader.integer();
  }
}

function readNote(letter: string, reader: FieldReader, sink: EffectSink): boolean {
  switch (letter) {
    case NOTE.log:
      return sink.log(reader.word(), reader.rest());
    case NOTE.error:
      return sink.error(reader.rest());
    case NOTE.race:
    case NOTE.place:
    case NOTE.code:
    case NOTE.start:
      // These have readers of their own: placesOf, racesIn, readCodeNote, startsIn.
      reader.rest();
      return true;
    default:
      throw new ProtocolViolation(`unknown note ${JSON.stringify(reader.line())}`);
  }
}

/** The place in the program that an effect comes from. */
export interface Place {
  /** The effect begins here in the text of the step's effects. */
  position: number;
  /** A stack inside the bundle. */
  stack: string;
}

/** The places that a step's notes tell, in the order of the effects. */
export function placesOf(notes: string): Place[] {
  return notesOf(NOTE.place, notes).map(({ position, text }) => ({ position, stack: String(JSON.parse(text)) }));
}
