import { expectFound } from '../../key-value/versioned/expect-answer.ts';
import { maybeAfterRetry } from '../../key-value/versioned/properties.ts';
import { defineKvsrvTest } from '../define-kvsrv-test.ts';

const ROUNDS = 5;
/** The request is carried out in this time, and the clerk has not given up yet. */
const ARRIVAL_MS = 20;

export const lostReplies = defineKvsrvTest({
  name: 'kvsrv/lost-replies',
  title: 'a put whose reply is lost returns ErrMaybe, and is executed once',
  property: maybeAfterRetry,
  isExtra: true,
  faults: ['the server’s replies lost, while requests still arrive'],
  minimum: { operations: 3 * ROUNDS, faults: { cut: 2 * ROUNDS } },
  async run({ cluster }) {
    const [clerk, other] = [cluster.newClerk(), cluster.newClerk()];
    for (let round = 0; round < ROUNDS; round++) {
      const letAnswer = cluster.cut([cluster.server], [clerk.node]);
      const put = clerk.put('k', `mine ${round}`, 2 * round);
      await cluster.elapse(ARRIVAL_MS);
      await expectFound(cluster.soon(other.get('k')), { value: `mine ${round}`, version: 2 * round + 1 });
      // The next version is somebody else's, so the value does not tell the retry that its own put has worked.
      await cluster.soon(other.put('k', `other ${round}`, 2 * round + 1));
      letAnswer();
      const answer = await cluster.soon(put);
      if (answer === 'ErrMaybe') continue;
      cluster.fail(maybeAfterRetry, {
        message: 'a put whose first reply was lost did not return ErrMaybe',
        expected: 'ErrMaybe: the retry was rejected, and an earlier attempt may have been executed',
        actual: answer,
      });
    }
  },
});
