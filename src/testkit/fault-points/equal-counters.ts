import type { Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { ShortRun } from '../lab-test/lab-test.ts';
import { within } from '../lab-test/within.ts';
import { nextMessage } from '../servers/next-message.ts';
import type { ServerGroup } from '../servers/server-group.ts';
import { shortRun, type WorkloadSeries } from './at-every-point.ts';
import { ELECTION_MS, groupsRestart, HANDLING_MS, HEARTBEAT_MS } from './group-faults.ts';
import type { SmallWorkload } from './small-workload.ts';

/** A clerk has tried all servers of a group by then, in most designs. */
const TOUR_MS = 3_000;

/** Two clerks that have made the same calls so far, so their requests have equal numbers. */
export interface Twins extends SmallWorkload {
  client(): SimNode;
  rivalOperates(): Promise<unknown>;
}

/** Two leaders of one group that have served nobody yet. */
interface FreshLeaders {
  stale: SimNode;
  /** Absent if its election has taken too long. */
  successor: SimNode | undefined;
  reconnect(): Promise<void>;
}

/**
 * Restarts the servers in turn, so that they have counted nothing. One of them is elected, and at once replaced by another. The sender
 * reaches only the first of these leaders, and other clerks only the second.
 *
 * @returns undefined if the first election has failed.
 */
export async function electFreshLeaders(group: ServerGroup, sender?: SimNode): Promise<FreshLeaders | undefined> {
  const replace = async (leader: SimNode) => {
    await group.watch.until(() => (group.shownLeader ?? leader) !== leader, ELECTION_MS);
    return group.shownLeader === leader ? undefined : group.shownLeader;
  };
  const first = group.shownLeader;
  if (first === undefined) return undefined;
  group.restart(...group.others(first));
  await group.sleep(2 * HEARTBEAT_MS);
  group.mute(first);
  const stale = await replace(first);
  group.connectAll();
  if (stale === undefined) return undefined;
  const others = group.others(stale);
  const unheard = group.world.nodes.filter((node) => node !== sender && !group.servers.includes(node));
  const cuts = [group.cut({ from: unheard, to: stale }).stop, group.cut({ from: stale, to: others }).stop];
  // All of them arrive together later, so the stale leader applies the other entry before it looks at its role again.
  for (const other of others) group.holdOnLinks({ kind: 'request', from: other, to: stale });
  group.restart(first);
  const successor = await replace(stale);
  if (sender && successor) cuts.push(group.cut({ from: sender, to: successor }).stop);
  const reconnect = async () => {
    group.mute(stale);
    for (const end of cuts) end();
    group.release();
    await group.watch.until(() => !group.watch.leads(stale), 2 * HEARTBEAT_MS);
    group.connectAll();
  };
  return { stale, successor, reconnect };
}

/**
 * Two fresh leaders append their first requests at the same index. An id that counts the requests of one server or of one clerk does
 * not tell these entries apart.
 */
export function atFreshLeaders(series: WorkloadSeries<Twins>): ShortRun {
  return shortRun(series, 0, async (workload, run) => {
    const { world, calls } = run;
    const sender = workload.client();
    run.tell('before that, a new leader is partitioned and replaced before it has had a request');
    const pairs = await Promise.all(workload.groups().map((group) => electFreshLeaders(group, sender)));
    run.tell('its successor’s first request is that of a second clerk');
    const rivalCall = workload.rivalOperates();
    calls.add(rivalCall);
    await within(world, TOUR_MS, rivalCall);
    await world.sleep(HEARTBEAT_MS);
    const matches = ({ from, to }: Rpc) => from === sender && pairs.some((pair) => pair?.stale === to);
    const arrival = nextMessage(world, 'onArrival', { matches, withinMs: TOUR_MS });
    calls.add(workload.act(() => {}));
    await arrival;
    await world.sleep(HANDLING_MS);
    await Promise.all(pairs.map((pair) => pair?.reconnect()));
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
