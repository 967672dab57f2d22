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
  /** Its change, as in `rf.commitIndex 3 → 4`. A replay with probes adds the values that it has read. */
  values: readonly string[];
  /** The node's variable through which the failure depends on the line. */
  variable?: readonly string[] | undefined;
}

/** At most this many suspects are shown as guesses, unless somebody asks for more. */
export const GUESSES_MAX = 3;
export const SUSPECTS_MAX = 30;

export type Line = Pick<Suspect, 'file' | 'line'>;

export function isSameLine(a: Line | undefined, b: Line | undefined): boolean {
  return a !== undefined && a.file === b?.file && a.line === b.line;
}
