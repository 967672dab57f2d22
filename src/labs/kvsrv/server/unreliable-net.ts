import { maybeAfterRetry } from '../../key-value/versioned/properties.ts';
import { requireMinimum } from '../../lab-test/require-minimum.ts';
import { defineKvsrvTest } from '../define-kvsrv-test.ts';

const PUTS = 100;

export const unreliableNet = defineKvsrvTest({
  name: 'kvsrv/unreliable-net',
  title: 'one client, unreliable net',
  property: maybeAfterRetry,
  isUnreliable: true,
  minimum: { operations: 2 * PUTS },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    let maybes = 0;
    for (let version = 0; version < PUTS; version++) {
      const answer = await cluster.soon(clerk.put('k', String(version), version));
      if (answer === 'ErrMaybe') maybes++;
      const found = await cluster.soon(clerk.get('k'));
      // Nobody else writes, so the put has been carried out once, whatever its client was told.
      if (found.version === version + 1 && (answer === 'OK' || answer === 'ErrMaybe')) continue;
      cluster.expectLinearizable();
      cluster.fail(maybeAfterRetry, {
        message: 'the only client’s put was rejected',
        expected: 'OK, or ErrMaybe if a reply was lost',
        actual: answer,
      });
    }
    requireMinimum([
      { what: 'puts whose reply was lost (ErrMaybe)', least: 1, count: maybes, owedTo: maybeAfterRetry },
    ]);
  },
});
