import { isPoor, type Link, USUAL_QUALITY } from '../../harness/network/link.ts';
import { type Cluster, idsOf } from './cluster.ts';
import type { ServerGroup } from './server-group.ts';

/** Ends the faults that are left in some groups and between them. The links of clients stay as they are. */
export function repair(cluster: Cluster, groups: readonly ServerGroup[]): void {
  const { network } = cluster.world;
  const servers = groups.flatMap((group) => group.servers);
  const ids = idsOf(servers);
  const hasLink = (isIt: (link: Link) => boolean) =>
    ids.some((from) => ids.some((to) => from !== to && isIt(network.link(from, to))));
  if (!network.isReliable || network.isReorderingReplies) {
    cluster.faults.inject({ kind: 'network-mode', isReliable: true, isReorderingReplies: false });
  }
  for (const group of groups) {
    if (group.connected.length < group.servers.length) group.heal();
    group.restart(...group.others(...group.running));
  }
  if (hasLink(({ isEnabled }) => !isEnabled)) cluster.separate(servers);
  if (hasLink(({ isCut }) => isCut)) cluster.stopDropping({ from: servers, to: servers });
  if (hasLink(isPoor)) cluster.changeLinks(USUAL_QUALITY, servers, servers);
  for (const server of servers) if ((server.clock?.rate ?? 1) !== 1) cluster.setClock(server, 1);
}
