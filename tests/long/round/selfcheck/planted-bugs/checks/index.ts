import { inspect } from 'node:util';
import { expect } from 'vitest';
import { known } from '../../../../../../src/base/assert.ts';
import { ALL_BUGS } from './all-bugs.ts';
import { BROKEN_RULES } from './broken-rules.ts';
import type { Check, ExplainedBug } from './check.ts';
import { HANGS } from './hangs.ts';
import { HINTS } from './hints.ts';
import { HISTORIES } from './histories.ts';
import { PLACES } from './places.ts';
import { WRONG_STEPS } from './wrong-steps.ts';
import { WRONG_WRITES } from './wrong-writes.ts';

export const CHECKS: readonly Check[] = [
  ...ALL_BUGS,
  ...BROKEN_RULES,
  ...HANGS,
  ...HINTS,
  ...HISTORIES,
  ...PLACES,
  ...WRONG_STEPS,
  ...WRONG_WRITES,
];

/** An assertion's message cuts long values short. */
function describeFailure({ stack, expected, actual }: Error & { expected?: unknown; actual?: unknown }): string {
  const values = expected === undefined ? [] : [`expected: ${inspect(expected)}`, `actual: ${inspect(actual)}`];
  return [stack.split('\n').slice(0, 2).join('\n'), ...values].join('\n');
}

/**
 * Applies every check of a bug, and reports all that fail.
 *
 * @param full undefined for a run without statements, which no check may name.
 */
export async function applyChecks(name: string, full: ExplainedBug | undefined): Promise<void> {
  for (const { title, bugs, verify } of CHECKS) {
    if (bugs === 'all' ? full === undefined : !bugs.includes(name)) continue;
    try {
      await verify(known(full, 'explanation'));
    } catch (error) {
      // A soft failure lets the other checks run, and the screens be renewed.
      expect.soft(describeFailure(error), title).toBe('');
    }
  }
}
