import type { Site } from '../../../harness/nodes/variables/code-note.ts';

/** The name of the probes in an instrumented bundle. */
export const PROBES = '$labs';

/** A bundle with calls of probes (`prelude/probes.ts`). Every statement stays in its line. */
export interface InstrumentedBundle {
  /** A script whose value is a function that takes the probes, and returns the value of the bundle. */
  code: string;
  sites: Site[];
  /** The sites of the statements that await: they may write an object a step later than they have named it. */
  awaiting: ReadonlySet<number>;
  /** Line, from 1 → column and length of each insertion, by the columns of the bundle, from 0. */
  insertions: Map<number, [column: number, length: number][]>;
}
