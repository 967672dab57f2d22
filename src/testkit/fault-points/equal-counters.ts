import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { ShortRun } from '../lab-test/lab-test.ts';
import { within } from '../lab-test/within.ts';
import { nextMessage } from '../servers/next-message.ts';
import { shortRun, type WorkloadSeries } from './at-every-point.ts';
import { groupsRestart, HANDLING_MS, replaceFreshLeader } from './group-faults.ts';
import type { SmallWorkload } from './small-workload.ts';

/** A clerk has tried all servers of a group by then, in most designs. */
const TOUR_MS = 3_000;

/** Two clerks that have made the same calls so far, so their requests have equal numbers. */
export interface Twins extends SmallWorkload {
  client(): SimNode;
  rivalOperates(): Promise<unknown>;
}

/**
 * Two leaders have served nobody yet, and each appends its first request at the same index. An id that counts the requests of one
 * server or of one clerk does not tell these entries apart.
 */
export function atFreshLeaders(series: WorkloadSeries<Twins>): ShortRun {
  return shortRun(series, 0, async (workload, run) => {
    const { world, calls } = run;
    const sender = workload.client();
    run.tell('before that, a new leader is partitioned and replaced before it has had a request');
    const replaced = await Promise.all(workload.groups().map((group) => replaceFreshLeader(group, sender)));
    run.tell('its successor’s first request is that of a second clerk');
    const rivalCall = workload.rivalOperates();
    calls.add(rivalCall);
    await within(world, TOUR_MS, rivalCall);
    const matches = ({ from, to }: Rpc) => from === sender && replaced.some((each) => each?.stale === to);
    const arrival = nextMessage(world, 'onArrival', { matches, withinMs: TOUR_MS });
    calls.add(workload.act(() => {}));
    await arrival;
    await workload.cluster.elapse(HANDLING_MS);
    await Promise.all(replaced.map((each) => each?.reconnect()));
  });
}

/** A restarted leader counts from the beginning, while its log still has the entries that it has counted before. */
export function atRestartedLeader(series: WorkloadSeries<SmallWorkload>): ShortRun {
  return shortRun(series, 0, async (workload, run) => {
    run.tell('before that, all servers restart, and the same one leads again');
    await groupsRestart(workload.groups).happen();
    await workload.soon(workload.act(() => {}));
  });
}
