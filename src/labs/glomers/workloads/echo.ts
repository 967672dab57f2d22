import { sameEcho } from '../../../contract/glomers.ts';
import { PropertyViolated } from '../../../testkit/lab-test/failure.ts';
import { shownClash, succeeded } from '../exchange.ts';
import { expectAnswers } from '../expect-answers.ts';
import { ANYTHING } from '../reply-form.ts';
import { formatValue } from '../words.ts';
import type { Workload } from '../workload.ts';

export const echo: Workload = {
  property: sameEcho,
  forms: { echo: { echo: ANYTHING } },
  begin: ({ history, random }) => ({
    operate: (client) => client.request({ type: 'echo', echo: `Please echo ${random.int(0, 127)}` }),
    judge() {
      const wrong = succeeded(history, 'echo').find(({ request, reply }) => reply.echo !== request.echo);
      if (wrong === undefined) return;
      throw new PropertyViolated(sameEcho, {
        message: `${wrong.node.spec.name} echoed a different string`,
        expected: formatValue(wrong.request.echo),
        actual: formatValue(wrong.reply.echo),
        evidence: shownClash([wrong]),
      });
    },
    finish: async () => expectAnswers(history),
  }),
};
