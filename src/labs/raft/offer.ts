import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { lagOf } from '../../testkit/servers/lag.ts';
import type { Offer, OwnVerbs } from '../../testkit/servers/playground.ts';
import { RaftCluster } from './cluster.ts';
import { RAFT_ENTRY } from './entry.ts';
import type { Features } from './features.ts';

export function raftOffer({ hasCommands, crashes: persists, takesSnapshots }: Features): Offer {
  return {
    entry: RAFT_ENTRY,
    options: ['servers', 'unreliable'],
    build(world, shape) {
      const cluster = new RaftCluster(world, { ...shape, persists, takesSnapshots });
      return {
        cluster,
        group: cluster,
        groups: [cluster.servers],
        crashable: cluster.servers,
        isVolatile: !persists,
        verbs: logVerbs(cluster),
        probe: () => (hasCommands ? cluster.agree('probe', undefined, new Map()) : cluster.leader()),
        lag: () => (cluster.running.length === 0 ? undefined : lagOf(cluster)),
        counts: () => cluster.counts,
      };
    },
  };
}

function logVerbs(cluster: RaftCluster): OwnVerbs {
  const { log, world } = cluster;
  /** The incarnation of each server that the log knows. A restarted server boots only at its next step. */
  const booted = new Map<SimNode, number>();
  world.observers.add({ onBoot: (node) => void booted.set(node, node.incarnation) });
  /** The scenario's commands by their JSON. A leader's no-op is not among them. */
  const commands = new Map<string | undefined, string>();
  return {
    async submit(server, command) {
      commands.set(JSON.stringify(command), command);
      const result = await cluster.submit(server, command);
      return result?.isLeader ? result.index : undefined;
    },
    agree(command, servers) {
      commands.set(JSON.stringify(command), command);
      const accepted = new Map<number, number>();
      return () => cluster.agree(command, servers, accepted);
    },
    applied(server) {
      const isBooting = booted.get(server) !== server.incarnation;
      const length = isBooting ? log.savedIndexOf(server) : (log.progressOf(server)?.index ?? 0);
      return Array.from({ length }, (_, offset) => commands.get(log.commandAt(offset + 1)) ?? []).flat();
    },
  };
}
