import type { SourcePlace } from './stack-map.ts';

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
