/** A line of the student's code that may be the fault. It is data, because reports and pages show it, too. */
export interface Suspect {
  /** Its path in the submission. */
  file: string;
  line: number;
  text: string;
  /** The event in which it ran, or should have. */
  event: number;
  /** The outcome of a condition, or what is missing there. */
  note?: string;
  /** Present if the note tells of a defect that was seen, such as a loop that nothing starts. */
  isProved?: true | undefined;
  /** The node's variable through which the failure depends on the line. */
  variable?: readonly string[] | undefined;
}

/** A suspect that a view quotes. */
export interface Guess extends Suspect {
  /** The values that it has read and assigned, in words; empty if none are known. */
  values: string;
}

/** At most this many suspects are shown as guesses, unless somebody asks for more. */
export const GUESSES_MAX = 3;
export const SUSPECTS_MAX = 30;

export type Line = Pick<Suspect, 'file' | 'line'>;

export function isSameLine(a: Line | undefined, b: Line | undefined): boolean {
  return a !== undefined && a.file === b?.file && a.line === b.line;
}
