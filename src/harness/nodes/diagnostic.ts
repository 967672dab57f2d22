import { loggedAt } from './effects/field-reader.ts';
import { NOTE } from './effects/format.ts';

const KINDS = ['warning', 'standstill', 'locked', 'unplaced', 'exit', 'ignored', 'unsent', 'goroutines'] as const;

/** Something that a node's program knows to be wrong with itself. Programs are asked when a run has failed. */
export interface Diagnostic {
  /**
   * `warning`: the program has printed it. `standstill`: the program cannot go on. `unplaced`: the same, but the places in
   * the code are known only in a run that notes them. `exit`: the program has ended itself with an error. `ignored`: the
   * program has handed over a value that the harness had to drop. `unsent`: an RPC has left out a field that had a value.
   * `locked`: a lock's owner cannot release it any more, but nobody has waited for it long enough for a `standstill`.
   * `goroutines`: `stack` is a dump of all goroutines, for `Runtime.waitsIn`.
   */
  kind: (typeof KINDS)[number];
  /** One sentence, without a name for the node. */
  message: string;
  actual: string;
  hint: string;
  /** A stack inside the bundle; empty when there is none. */
  stack: string;
  /** `unsent`: the names of the field and of its struct. They take the place of `message` and `actual`. */
  field?: string;
  struct?: string;
  /**
   * `standstill`: a loop never ends. A busy one waits for something, and an endless one computes. Either has its place already,
   * so the run is not repeated for places.
   */
  loop?: 'busy' | 'endless';
}

/** The level of the notes in which a Go program tells what the course's tester would not forgive. */
export const NOTICE_LEVEL = 'notice';

/** The notice of a program in TypeScript whose timer has the delay NaN begins with this, and goes on with a stack. */
export const NAN_DELAY = 'nan-delay\t';

/** The notice of a worker in Go whose own code loads a plugin. */
export const LOADS_PLUGINS = 'loads-plugins';

/** The notice of a server in Go in which a call of the test has not returned in time after `Kill`. */
export const BLOCKS_AFTER_KILL = 'blocks-after-kill';

/** The level of the notes that are diagnostics. */
const LEVEL = 'complaint';

/** A diagnostic as a note of a step. */
export function diagnosticNote(diagnostic: Diagnostic): string {
  return `${NOTE.log}0\t${LEVEL}\t${JSON.stringify(JSON.stringify(diagnostic))}\n`;
}

/** The answer to `EVENT.explain`. @param dump of all goroutines; undefined if nobody reads it. */
export function answerNotes(diagnostics: readonly Diagnostic[], dump: string | undefined): string {
  const notes = diagnostics.map(diagnosticNote).join('');
  if (dump === undefined) return notes;
  return notes + diagnosticNote({ kind: 'goroutines', message: '', actual: '', hint: '', stack: dump });
}

/** The diagnostics among a step's notes. What a node says is hostile until proven otherwise. */
export function diagnosticsIn(notes: string): Diagnostic[] {
  return loggedAt(LEVEL, notes).map(readDiagnostic);
}

function readDiagnostic(json: string): Diagnostic {
  const { kind, message, actual, hint, stack, field, struct, loop } = JSON.parse(json);
  return {
    kind: KINDS.includes(kind) ? kind : 'warning',
    message: String(message),
    actual: String(actual),
    hint: String(hint),
    stack: String(stack),
    ...(field !== undefined && { field: String(field) }),
    ...(struct !== undefined && { struct: String(struct) }),
    ...((loop === 'busy' || loop === 'endless') && { loop }),
  };
}
