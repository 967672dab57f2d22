import type { SourcePlace } from './stack-map.ts';

/** The places that a stack names which was made for people: `at apply (raft/apply.ts:12:3)`. */
export function placesIn(stack: string): SourcePlace[] {
  return stack.split('\n').flatMap((frame) => {
    const [, file, line] = /([^\s()]+?):(\d+)(?::\d+)?\)?$/.exec(frame) ?? [];
    return file === undefined ? [] : [{ file, line: Number(line) }];
  });
}
