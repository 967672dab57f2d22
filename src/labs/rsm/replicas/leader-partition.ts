import { defineRsmTest } from '../define-rsm-test.ts';
import { ownResult, submissionsReturn } from '../properties.ts';

const SUBMISSIONS = 100;
/** The others have a leader by then, and a deposed one has had time to answer, if it were to. */
const SILENCE_MS = 1_000;

export const leaderPartition = defineRsmTest({
  name: 'rsm/leader-partition',
  title: 'Test Partitioned Leader: its pending requests return, and none succeeds',
  property: submissionsReturn,
  faults: ['leader partitioned with a hundred pending requests'],
  minimum: { sums: 2, faults: { partition: 2 } },
  async run({ cluster }) {
    await cluster.submit();
    const leader = await cluster.electedLeader();
    const others = cluster.others(leader);
    cluster.partition([leader], others);
    const waiting = cluster.submitManyAt(leader, SUBMISSIONS);
    await cluster.submit('inc', others);
    // A leader may step down without a majority, and then all requests return: that is right, too.
    await cluster.elapse(SILENCE_MS);
    cluster.heal();
    const outcomes = await cluster.outcomesOf(waiting);
    if (outcomes.includes(true)) {
      cluster.fail(ownResult, {
        message: 'a request succeeded at a leader without a majority',
        expected: 'ErrWrongLeader: its entry was never committed',
        actual: `OK for ${outcomes.filter(Boolean).length} of ${SUBMISSIONS} requests`,
      });
    }
    await cluster.expectCount(2);
  },
});
