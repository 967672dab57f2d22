import type { FullExplanation } from '../../../../../../src/failures/explain/explain-run.ts';
import type { RunFailure } from '../../../../../../src/testkit/lab-test/test-run.ts';

export type ExplainedBug = FullExplanation & { failure: RunFailure; folder: string };

/** Something that must stay true of an explanation, however its stored screen changes. */
export interface Check {
  title: string;
  /** Names from `bugs.ts`. */
  bugs: readonly string[] | 'all';
  /** All checks of a bug share its explanation, so this undoes whatever it changes there. */
  verify(full: ExplainedBug): void | Promise<void>;
}

/** A check of some bugs. A name without a solution, such as `R07`, is that of a bug in TypeScript. */
export function check(title: string, names: readonly string[], verify: Check['verify']): Check {
  return { title, bugs: names.map((name) => (name.includes('/') ? name : `typescript/${name}`)), verify };
}
