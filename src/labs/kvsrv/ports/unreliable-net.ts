import { expectAnswer, expectFound } from '../../key-value/versioned/expect-answer.ts';
import { expectPorcupine } from '../../key-value/versioned/expect-porcupine.ts';
import { maybeAfterRetry } from '../../key-value/versioned/properties.ts';
import { definePort } from '../../lab-test/define-port.ts';
import { requireMinimum } from '../../lab-test/require-minimum.ts';
import { defineKvsrvTest } from '../define-kvsrv-test.ts';
import { unreliableNet } from '../server/unreliable-net.ts';

const PUTS = 100;

export const unreliableNetPort = definePort(defineKvsrvTest, unreliableNet, {
  isUnreliable: true,
  minimum: { operations: 2 * PUTS },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    const judge = () => cluster.expectLinearizable();
    let maybes = 0;
    for (let version = 0; version < PUTS; version++) {
      const put = (attempt: number) => cluster.soon(clerk.put('k', `${version} ${attempt}`, version));
      let attempt = 0;
      let answer = await put(attempt);
      for (; answer === 'ErrMaybe'; maybes++) answer = await put(++attempt);
      if (attempt > 0 && answer !== 'ErrVersion') {
        judge();
        await expectAnswer(Promise.resolve(answer), 'ErrVersion', 'the put before it, with ErrMaybe, has taken effect');
      }
      await expectFound(cluster.soon(clerk.get('k')), { value: `${version} 0`, version: version + 1 }, judge);
    }
    expectPorcupine(cluster.history.operations());
    requireMinimum([
      { what: 'puts whose reply was lost (ErrMaybe)', least: 1, count: maybes, owedTo: maybeAfterRetry },
    ]);
  },
});
