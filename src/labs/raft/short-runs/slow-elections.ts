import type { ShortRuns } from '../../../testkit/lab-test/lab-test.ts';
import type { Features } from '../features.ts';
import { raftRun } from './raft-run.ts';

/**
 * Only one of the three connected servers of five can win, and it needs the votes of two rivals that keep standing for
 * election. That makes for the slowest elections that ordinary clocks and links allow.
 */
export function slowElectionRuns(features: Features): ShortRuns {
  const slowElection = raftRun(features, 5, async (run) => {
    const { cluster } = run;
    const leader = await run.commit();
    const followers = cluster.random.shuffle(cluster.others(leader));
    const stale = followers.slice(0, 2);
    run.tell('two followers miss an entry');
    cluster.partition(...stale);
    await run.commit();
    await run.relyOn([...stale, ...followers.slice(-1)]);
  });
  return () => [slowElection];
}
