import { notesOf } from '../effects/field-reader.ts';
import { NOTE } from '../effects/format.ts';

/** A service's call of its Raft's `Start`, with the results. A host notes it only while somebody looks at the steps. */
export interface Start {
  /** JSON. */
  command: string;
  index: number;
  isLeader: boolean;
}

/** Maximum number of calls kept per step. */
export const STARTS_MAX = 64;

export function startNote(start: Start): string {
  return `${NOTE.start}0\t${JSON.stringify(start)}\n`;
}

/** The calls among the notes of a step. A node in a sandbox may say anything, so malformed notes count as none. */
export function startsIn(notes: string): Start[] {
  try {
    const all: unknown[] = notesOf(NOTE.start, notes).map(({ text }) => JSON.parse(text));
    return all.filter(isStart).slice(0, STARTS_MAX);
  } catch {
    // The run's failure tells of notes that cannot be read.
    return [];
  }
}

function isStart(note: unknown): note is Start {
  const { command, index, isLeader } = (note ?? {}) as Record<string, unknown>;
  return typeof command === 'string' && Number.isSafeInteger(index) && typeof isLeader === 'boolean';
}
