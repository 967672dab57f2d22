import type { RecordedRun } from '../observed-run/recorded-run.ts';

/** An observation as people read it. All of it but the advice must follow from the observation's values. */
export interface Words {
  /** One sentence that says what was seen. */
  message: string;
  expected: string;
  actual: string;
  /** A guess at the cause in this run. It takes the place of the usual causes, and is never sent with a mark. */
  hint?: string | undefined;
  /** Bugs that often lead to this observation, with semicolons between them. They take the place of the rule's. */
  usualCauses?: string | undefined;
}

/** One sort of thing that a check can see in a run. */
export interface Kind<Values> {
  words(values: Values): Words;
  /** Tells whether the run shows what the words say. The run ends at the event at which the check has noticed it. */
  holdsIn(values: Values, run: RecordedRun): boolean;
}

export function kind<Values>(definition: Kind<Values>): Kind<Values> {
  return definition;
}

/** Makes kinds whose verifiers need more than some records have. Such a record refutes nothing. */
export function kindUnless(hasGaps: (run: RecordedRun) => boolean): typeof kind {
  return ({ words, holdsIn }) => ({ words, holdsIn: (values, run) => hasGaps(run) || holdsIn(values, run) });
}

/** The name of a node, such as `server 2`. */
export type NodeName = string;

/** `2 s`, or `0.5 s`. */
export function seconds(ms: number): string {
  return `${Number((ms / 1000).toFixed(1))} s`;
}
