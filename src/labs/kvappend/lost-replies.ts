import { defineKvappendTest } from './define-kvappend-test.ts';
import { oneAtATime } from './properties.ts';

const WRITES = ['append', 'put'] as const;
/** The request is carried out in this time. */
const ARRIVAL_MS = 20;

export const lostReplies = defineKvappendTest({
  name: 'kvappend/lost-replies',
  title: 'a write retried after a lost reply and another client’s write takes effect once',
  property: oneAtATime,
  isExtra: true,
  faults: ['the server’s replies lost, while requests still arrive'],
  minimum: { operations: 16, faults: { cut: 8 } },
  async run({ cluster }) {
    const [clerk, other] = [cluster.newClerk(), cluster.newClerk()];
    for (const first of WRITES) {
      for (const second of WRITES) {
        const letAnswer = cluster.cut([cluster.server], [clerk.node]);
        const overtake = async () => {
          await cluster.elapse(ARRIVAL_MS);
          await other.get('k');
          await other[second]('k', `(${second} after ${first})`);
          letAnswer();
        };
        await Promise.all([clerk[first]('k', `(${first} before ${second})`), overtake()]);
        await other.get('k');
      }
    }
  },
});
