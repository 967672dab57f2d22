import { durableWrites } from '../../testkit/contract/services.ts';
import { situation } from '../../testkit/fault-points/situation.ts';
import { AROUND_CONFIRMATION } from '../../testkit/key-value/read-around-confirmation.ts';
import type { ShortRuns } from '../../testkit/lab-test/lab-test.ts';
import { expectAppends } from './expect-appends.ts';
import { KVRAFT } from './lab.ts';

/** If ids are drawn from a thousand numbers, two of 115 clients have the same one in 999 runs of 1,000. */
const PASSERS_BY = 115;

const passersBy = situation(KVRAFT, {
  what: `${PASSERS_BY} new clients append once each, which fails if two of them pick the same client id`,
  property: durableWrites,
  minimum: { operations: PASSERS_BY },
  async run({ cluster }) {
    const texts = Array.from({ length: PASSERS_BY }, (_, client) => `x guest ${client} y`);
    for (const text of texts) {
      const clerk = cluster.clerk();
      await cluster.soon(clerk.append('guests', text));
      cluster.world.stop(clerk.node);
    }
    expectAppends(cluster, { key: 'guests', value: await cluster.soon(cluster.clerk().get('guests')) }, [texts]);
  },
});

/** The scripted short runs of the part without snapshots. */
export const SERVICE_SITUATIONS: readonly ShortRuns[] = [situation(KVRAFT, AROUND_CONFIRMATION), passersBy];
