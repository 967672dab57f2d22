import { shownPath } from '../../base/paths.ts';

/** A place in the submission's own source. */
export interface SourcePlace {
  /** Absolute path. */
  file: string;
  /** 1-based. */
  line: number;
  /** 1-based; undefined: only the line is known, as in Go's stacks. */
  column?: number;
}

/** Finds the student's files in the stack of a node. */
export interface StackMap {
  /**
   * Rewrites a stack trace: places in the student's files, without the frames of what runs them.
   *
   * @returns the frames and their places, innermost first.
   */
  mapStack(stack: string): { frames: string[]; places: SourcePlace[] };
}

/** `file:line:column`, or `file:line`; the file relative to a folder where that is shorter. */
export function showPlace({ file, line, column }: SourcePlace, folder: string = process.cwd()): string {
  return `${shownPath(file, folder)}:${line}${column === undefined ? '' : `:${column}`}`;
}

/** The places that a stack names which was made for people: `at apply (raft/apply.ts:12:3)`. */
export function placesIn(stack: string): SourcePlace[] {
  return stack.split('\n').flatMap((frame) => {
    // A path may have spaces, if the frame shows where it begins.
    const [, file, line, column] =
      /(?:\(|^at (?!.*\())([^()]+?):(\d+)(?::(\d+))?\)?$/.exec(frame) ??
      /([^\s()]+?):(\d+)(?::(\d+))?\)?$/.exec(frame) ??
      [];
    return file === undefined ? [] : [{ file, line: Number(line), ...(column && { column: Number(column) }) }];
  });
}
