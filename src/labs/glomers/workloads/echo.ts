import { PropertyViolated } from '../../../testkit/lab-test/failure.ts';
import { formatValue } from '../../../testkit/lab-test/observations/maelstrom-words.ts';
import { expectAnswers, seen, shownClash, succeeded } from '../client.ts';
import { sameEcho } from '../contract.ts';
import type { Workload } from '../workload.ts';

export const echo: Workload = {
  property: sameEcho,
  forms: { echo: { echo: 'anything' } },
  begin: ({ history, random }) => ({
    operate: (client) => client.request({ type: 'echo', echo: `Please echo ${random.int(0, 127)}` }),
    judge() {
      const wrong = succeeded(history, 'echo').find(({ request, reply }) => reply.echo !== request.echo);
      if (wrong === undefined) return;
      throw new PropertyViolated(sameEcho, {
        kind: 'wrong-echo',
        exchange: seen(wrong),
        asked: formatValue(wrong.request.echo),
        echoed: formatValue(wrong.reply.echo),
        evidence: shownClash([wrong]),
      });
    },
    finish: async () => expectAnswers(history),
  }),
};
