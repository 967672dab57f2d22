import { uniqueBy } from '../../base/group-by.ts';
import type { Diagnostic } from '../../harness/nodes/diagnostic.ts';
import type { World } from '../../harness/world.ts';
import { placeOf } from './explain-end.ts';
import type { Finding } from './test-run.ts';

/** All servers run the same code, and the hint asks to check the other fields. */
const FIELDS_MAX = 3;

/**
 * The warnings for fields whose values gob has left out of an RPC. Each is a fact of its own: a field that nobody needs is
 * harmless, so no run proves that its failure comes from one.
 */
export function unsentFindings(diagnostics: readonly Diagnostic[], world: Pick<World, 'nowMs' | 'event'>): Finding[] {
  const lost = diagnostics.filter(({ kind }) => kind === 'unsent');
  return uniqueBy(lost, ({ stack }) => stack)
    .slice(0, FIELDS_MAX)
    .map(({ field = '', struct = '', hint, stack }) => ({
      reason: 'unsent field',
      key: `unsent ${stack}`,
      kind: 'safety',
      cause: 'unsent-field',
      rule: null,
      property: 'fields are exported',
      statement: 'an RPC carries only the fields whose names begin with a capital letter',
      observed: 'unsent-field',
      ...describeUnsent(field, struct),
      hint,
      ...placeOf(world),
      stack,
    }));
}

function describeUnsent(field: string, struct: string): Pick<Finding, 'message' | 'expected' | 'actual'> {
  const message = `an RPC has lost the value of the field ${field} of ${struct}`;
  const expected = 'the receiver gets every value that the sender has set';
  return { message, expected, actual: message };
}
