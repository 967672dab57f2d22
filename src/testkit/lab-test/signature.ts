import { raisedAt, type ScenarioLine } from './user-scenario.ts';

/** The values by which failures are told apart. A report's failure has them, too. */
interface Signed {
  property: string;
  cause?: string | undefined;
  stack: string | readonly string[];
  scenario?: ScenarioLine;
}

/**
 * A text that is equal for equal failures: the property, the cause, and the innermost line of the stack. Old corpora have
 * another text after the colon.
 */
export function signatureOf(failure: Signed): string {
  const { property, cause, stack } = failure;
  const raised = raisedAt(failure);
  if (raised !== undefined) return `${property}: ${raised.file}:${raised.line}`;
  // Without the lookbehind, a long word would take quadratic time.
  const [line] = /(?<![^\s()])[^\s()]+:\d+/.exec([stack].flat().join('\n')) ?? [];
  return `${property}: ${[cause, line].filter(Boolean).join(' ')}`;
}
