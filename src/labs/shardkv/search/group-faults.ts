import { known } from '../../../base/assert.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { DEPOSING, type SearchFault } from '../../../testkit/search/search-faults.ts';
import type { ServerGroup } from '../../../testkit/servers/server-group.ts';

/** With this latency a commit takes longer than the pause between two polls for a configuration. */
const SLOW_MS = 70;
/** A group with slow links elects a leader in this time. */
const ELECTION_MS = 3_000;

export const RESTARTS: Readonly<Record<string, SearchFault>> = {
  'group down': ({ group }) => void group?.crashAll(),
  'group restart': ({ group }) => void group?.restartAll(),
};

/** Other faults that hit a group as a party of a migration. Their user restarts the crashed servers. */
export const GROUP_FAULTS: Readonly<Record<string, SearchFault>> = {
  'slow group': ({ group, random }) => group && slowDown(group, random.pick([15, 60, SLOW_MS])),
  'group deaf': ({ cluster, node, peers, outsiders }) => cluster.cut({ from: outsiders, to: [node, ...peers] }).stop,
  'group mute': ({ cluster, node, peers, outsiders }) => cluster.cut({ from: [node, ...peers], to: outsiders }).stop,
  'groups apart'({ cluster, random, node, peers, trigger }) {
    const others = cluster.world.nodes.filter((each) => each === trigger?.rpc?.from || each === trigger?.rpc?.to);
    const own = [node, ...peers];
    const strangers = others.filter((each) => !own.includes(each));
    return random.chance(0.5)
      ? cluster.cut({ from: own, to: strangers }).stop
      : cluster.cut({ from: strangers, to: own }).stop;
  },
  'follower down'({ group, random }) {
    group?.crash(random.pick(followersOf(group)));
    return undefined;
  },
  'leader down': ({ group, node }) => void group?.crash(group.shownLeader ?? node),
  'leader isolated': known(DEPOSING.isolate, 'fault that isolates a server'),
  'no majority': known(DEPOSING['no majority'], 'fault that cuts all links of a group'),
};

/** Restarts a group whose new leader then works for a while before it has applied its log. */
export async function replaySlowly(group: ServerGroup): Promise<void> {
  group.restartAll();
  const end = slowDown(group, SLOW_MS);
  await group.watch.until(() => group.shownLeader !== undefined, ELECTION_MS);
  await group.sleep(3 * SLOW_MS);
  end();
}

function slowDown(group: ServerGroup, ms: number): () => void {
  group.changeLinks({ latencyMs: [0.8 * ms, ms] });
  return () => group.changeLinks({ latencyMs: undefined });
}

export function followersOf(group: ServerGroup): SimNode[] {
  return group.servers.filter((server) => server !== group.shownLeader);
}
