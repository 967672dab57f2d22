import type { Property } from '../../base/contract.ts';
import type { Series } from '../../harness/repeats.ts';
import { abbreviate } from '../../harness/trace/abbreviate.ts';
import { evidence } from './failure.ts';
import { withoutType } from './go-names.ts';
import { Inconclusive } from './inconclusive.ts';

const makesProgress: Property = {
  name: 'makes progress',
  kind: 'vacuous',
  statement: 'a run that only repeats itself is stopped before its test can judge it',
};

/** The end of a run for which nobody wants to wait. It has no verdict, because such a run may still pass. */
export function onlyRepeats({ last: { from, to, method }, count, reply, event }: Series): Inconclusive {
  const rpc = withoutType(method);
  return new Inconclusive(makesProgress, {
    kind: 'only-repeats',
    from: from.spec.name,
    to: to.spec.name,
    rpc,
    count,
    reply: abbreviate(reply),
    last: evidence('consequence', { event, node: from }, { kind: 'gets-same-reply', rpc }),
  });
}

/** Tells whether a run was stopped by {@link onlyRepeats}. It also reads the runs of a report. */
export function wasStopped({ failure }: { failure: { cause?: string | undefined } | null }): boolean {
  return failure?.cause === 'repeats';
}
