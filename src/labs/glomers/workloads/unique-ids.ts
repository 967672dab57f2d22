import { idGenerator } from '../../../checker/files/workloads/unique-ids.ts';
import { distinctIds } from '../../../contract/glomers.ts';
import { PropertyViolated } from '../../../testkit/lab-test/failure.ts';
import { type Exchange, shownClash } from '../exchange.ts';
import { identityOf, LONG_NUMBER } from '../message.ts';
import { ANYTHING } from '../reply-form.ts';
import { formatTime, formatValue } from '../words.ts';
import type { Workload } from '../workload.ts';
import { findAnomaly } from './find-anomaly.ts';

export const uniqueIds: Workload = {
  property: distinctIds,
  forms: { generate: { id: ANYTHING } },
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
  const [one, other] = [first, second].map(({ node, returnAt }) => `by ${node.spec.name} at ${formatTime(returnAt)}`);
  const isLong = typeof id === 'string' && id.startsWith(LONG_NUMBER);
  return new PropertyViolated(distinctIds, {
    message: first.node === second.node ? 'a node generated the same id twice' : 'two nodes generated the same id',
    expected: 'a new id for every request',
    actual: `${formatValue(id)} was generated ${one}, and ${other}`,
    hint: isLong
      ? 'send long ids as strings: a number beyond 53 bits loses its last digits in JavaScript, and in the Go library’s Reply'
      : undefined,
    evidence: shownClash([first, second]),
  });
}
