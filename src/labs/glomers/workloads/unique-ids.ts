import { idGenerator } from '../../../checker/files/workloads/unique-ids.ts';
import { PropertyViolated } from '../../../testkit/lab-test/failure.ts';
import { formatValue } from '../../../testkit/lab-test/observations/maelstrom-words.ts';
import { identityOf, LONG_NUMBER } from '../../../testkit/lab-test/observed-run/maelstrom-message.ts';
import { type Exchange, seen, shownClash } from '../client.ts';
import { distinctIds } from '../contract.ts';
import type { Workload } from '../workload.ts';
import { findAnomaly } from './find-anomaly.ts';

export const uniqueIds: Workload = {
  property: distinctIds,
  forms: { generate: { id: 'anything' } },
  begin: ({ history }) => ({
    operate: (client) => client.request({ type: 'generate' }),
    judge() {
      const [first, second] =
        findAnomaly(idGenerator, { history, valueIn: ({ reply }) => identityOf(reply.id) })?.witness ?? [];
      if (first !== undefined && second !== undefined) throw givenTwice(first, second);
    },
  }),
};

function givenTwice(first: Exchange, second: Exchange): PropertyViolated {
  const { id } = first.reply;
  return new PropertyViolated(distinctIds, {
    kind: 'same-id',
    first: seen(first),
    second: seen(second),
    id: formatValue(id),
    isLong: typeof id === 'string' && id.startsWith(LONG_NUMBER),
    evidence: shownClash([first, second]),
  });
}
