import { known } from '../../../base/assert.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Aim, Strike } from '../../search/strike.ts';
import { DEPOSING } from '../../search/strikes.ts';
import type { ServerGroup } from '../../servers/server-group.ts';

/** Faults that hit a group as a party of a migration. Their user restarts the crashed servers. */
export const GROUP_STRIKES: Readonly<Record<string, Strike>> = {
  'group down': ({ group }) => void group?.crashAll(),
  'group restart': ({ group }) => void group?.restartAll(),
  'slow replay'(aim) {
    aim.group?.restartAll();
    return slowDown(aim);
  },
  'slow group': slowDown,
  'group deaf': ({ cluster, node, peers, outsiders }) => cluster.cut(outsiders, [node, ...peers]),
  'group mute': ({ cluster, node, peers, outsiders }) => cluster.cut([node, ...peers], outsiders),
  'groups apart'({ cluster, random, node, peers, trigger }) {
    const others = cluster.world.nodes.filter((each) => each === trigger?.rpc?.from || each === trigger?.rpc?.to);
    const own = [node, ...peers];
    const strangers = others.filter((each) => !own.includes(each));
    return random.chance(0.5) ? cluster.cut(own, strangers) : cluster.cut(strangers, own);
  },
  'follower down'({ group, random }) {
    group?.crash(random.pick(followersOf(group)));
    return undefined;
  },
  'leader down': ({ group, node }) => void group?.crash(group.leader ?? node),
  'leader isolated': known(DEPOSING.isolate, 'fault that isolates a server'),
  'no majority': known(DEPOSING['no majority'], 'fault that cuts all links of a group'),
};

/** A commit then takes longer than a group's poll of the controller. */
function slowDown({ group, random }: Aim): () => void {
  const ms = random.pick([15, 60, 110]);
  group?.changeLinks({ latencyMs: [0.8 * ms, ms] });
  return () => group?.changeLinks({ latencyMs: undefined });
}

export function followersOf(group: ServerGroup): SimNode[] {
  return group.servers.filter((server) => server !== group.leader);
}
