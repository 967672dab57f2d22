import { showTimes } from '../../base/show-number.ts';
import type { Property } from '../../contract/contract.ts';
import type { Series } from '../../harness/repeats.ts';
import { abbreviate } from '../../harness/trace/abbreviate.ts';
import { evidence, Inconclusive } from './failure.ts';
import { withoutType } from './go-names.ts';

const makesProgress: Property = {
  name: 'makes progress',
  kind: 'vacuous',
  statement: 'a run that only repeats itself is stopped before its test can judge it',
};

/** The end of a run for which nobody wants to wait. It has no verdict, because such a run may still pass. */
export function onlyRepeats({ last: { from, to, method }, count, reply, event }: Series): Inconclusive {
  const name = withoutType(method);
  return new Inconclusive(
    'only-repeats',
    makesProgress,
    'the run only repeats itself, so labs stopped it without a verdict',
    {
      cause: 'repeats',
      expected: 'progress',
      actual: `${from.spec.name} has sent ${name} to ${to.spec.name} ${showTimes(count)}, and got ${abbreviate(reply)}`,
      evidence: [evidence('consequence', { event, node: from }, { kind: 'gets-same-reply', rpc: name })],
      hint: 'why does the same exchange happen again? To let the run go on as it does in grading, add --seeds 1',
    },
  );
}

/** Tells whether a run was stopped by {@link onlyRepeats}. It also reads the runs of a report. */
export function wasStopped({ failure }: { failure: { cause?: string | undefined } | null }): boolean {
  return failure?.cause === 'repeats';
}
