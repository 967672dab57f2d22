import { known } from '../../../base/assert.ts';
import { LabsError } from '../../../base/errors.ts';
import { synchronizeClocks } from '../../../harness/machine/time-masters.ts';
import { ELECTION_MS, LeaderWatch } from '../leader-watch.ts';
import type { System } from '../system.ts';
import type { Topology } from '../topology.ts';

/** Number of shards, each a replicated group of its own. */
const GROUPS = 3;
/** Number of replicas of a shard, in different sites if the topology has enough of them. */
const REPLICAS = 3;
/** The greatest uncertainty in the paper, ms, where it varies between 1 and 7 ms (section 3). */
const UNCERTAINTY_MS = 7;
/** Shortest time between two promises of a leader, ms. */
const PROMISE_EVERY_MS = 20;
/** Greatest number of groups, and of replicas in each. */
const COUNT_MAX = 25;
/** With a longer commit wait, a run would end before its writes do. */
const PROMISE_AHEAD_MS_MAX = 1_000;

/** Spanner whose clocks are wrong by no more than `uncertaintyMs`, and whose leaders promise every `promiseEveryMs`. */
export function spannerWith({
  uncertaintyMs = UNCERTAINTY_MS,
  promiseEveryMs = PROMISE_EVERY_MS,
  promiseAheadMs = 'auto',
  groups: groupCount = GROUPS,
  replicas: replicaCount = REPLICAS,
}: {
  uncertaintyMs?: number;
  promiseEveryMs?: number;
  /** `auto`: so far ahead that reads need not wait for a promise. */
  promiseAheadMs?: number | 'auto';
  groups?: number;
  replicas?: number;
}): System {
  if ([groupCount, replicaCount].some((count) => !Number.isInteger(count) || count > COUNT_MAX)) {
    throw new LabsError('bad-option', `spanner cannot have ${groupCount} groups of ${replicaCount} replicas`, {
      hint: `groups and replicas must be whole numbers from 1 to ${COUNT_MAX}`,
    });
  }
  if (promiseAheadMs !== 'auto' && promiseAheadMs > PROMISE_AHEAD_MS_MAX) {
    throw new LabsError('bad-option', `spanner cannot promise ${promiseAheadMs} ms ahead`, {
      hint: `promiseAheadMs must be auto, or from 0 to ${PROMISE_AHEAD_MS_MAX}`,
    });
  }
  const neededMsIn = (topology: Topology): number => Math.ceil(promiseEveryMs + promiseDelayMs(topology, replicaCount));
  const aheadMsIn = (topology: Topology): number => (promiseAheadMs === 'auto' ? neededMsIn(topology) : promiseAheadMs);
  return {
    id: 'spanner',
    title: uncertaintyMs === UNCERTAINTY_MS ? 'Spanner' : `Spanner, clocks within ${uncertaintyMs} ms`,
    tradeOff: (topology) =>
      aheadMsIn(topology) < neededMsIn(topology)
        ? `reads may wait for the leader, because promiseAheadMs is below ${neededMsIn(topology)}`
        : `reads need no leader, but commits wait up to ${aheadMsIn(topology)} ms longer`,
    claims: ['strict-serializability'],
    tolerates: ['crash', 'partition', 'delivery', 'power-cut'],
    steps: ['read', 'write', 'add'],
    severalSteps: 'always',
    settings: { uncertaintyMs, promiseEveryMs, promiseAheadMs, groups: groupCount, replicas: replicaCount },
    mayBeZero: ['promiseAheadMs'],
    with: spannerWith,
    programs: { module: 'spanner' },
    clientNodes: 48,
    deploy(deployment, clients) {
      const { world } = deployment;
      const groups = Array.from({ length: groupCount }, (_, i) => deployment.nextIds(replicaCount, i * replicaCount));
      const promises = { promiseEveryMs, promiseAheadMs: aheadMsIn(deployment.topology) };
      const servers = groups.flatMap((replicas, group) =>
        replicas.map((_, me) => {
          const options = { group, me, groups, uncertaintyMs, ...promises };
          return deployment.addServer(`group ${group} replica ${me}`, 'replica', options, me);
        }),
      );
      const clientNodes = deployment.addClients(clients, (client) => ({
        groups: groups.map((replicas) => deployment.nearestFirst(replicas, client)),
        uncertaintyMs,
      }));
      synchronizeClocks(world, [...servers, ...clientNodes], uncertaintyMs);
      const watch = new LeaderWatch(world);
      return {
        servers,
        clients: clientNodes,
        leaders: () => watch.leadersAmong(servers),
        roles: { leader: () => watch.leaderOf(servers) },
        warmUpMs: ELECTION_MS,
      };
    },
  };
}

export const spanner = spannerWith({});

/**
 * The time that the network adds to the age of a replica's newest promise, whichever replica leads. A promise takes a
 * round trip to a majority. So does the next one, which then travels to the farthest replica.
 */
function promiseDelayMs({ sites, latencyMs }: Topology, replicas: number): number {
  const places = Array.from({ length: replicas }, (_, me) => known(sites[me % sites.length], 'site'));
  const delays = places.map((from, leader) => {
    const oneWayMs = places.map((to, me) => (me === leader ? 0 : latencyMs(from, to)[1])).sort((a, b) => a - b);
    return 4 * known(oneWayMs[Math.floor(replicas / 2)], 'last replica of a majority') + Math.max(...oneWayMs);
  });
  return Math.max(...delays);
}
