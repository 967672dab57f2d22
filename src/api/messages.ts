/** A line of a stack, with the fields that Vitest has for one. The file is an absolute path. */
export interface Frame {
  method: string;
  file: string;
  line: number;
  column: number;
}

export interface ListedPart {
  id: string;
  name: string;
  /** The ids of its tests. */
  tests: string[];
}

export type Outcome =
  | { verdict: 'passed' }
  | { verdict: 'skipped'; reason: string }
  | { verdict: 'failed'; message: string; frames: Frame[] };

/**
 * What `vitest-main.ts` sends. It lists the parts, waits for the ids of the tests to run, sends their outcomes, and ends.
 * After an error, it prints the error and sends only its places.
 */
export interface Answers {
  parts?: ListedPart[];
  /** The outcomes of the tests that are not begun. They come before the round, whose errors do not concern them. */
  notBegun?: Record<string, Outcome>;
  outcomes?: Record<string, Outcome>;
  /** The folders and files whose changes can change an outcome. The round may add some. */
  inputs?: string[];
  errorFrames?: Frame[];
}
