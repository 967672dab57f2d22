import { known } from '../../base/assert.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { FaultPlan } from './fault-plan.ts';
import type { FaultClass, System } from './system.ts';

/** Time for a system to find a successor, ms. */
const SUCCESSION_MS = 2_000;
/** Delays of late requests and of second copies, ms. */
const LATE_MS = [50, 1_500] as const;
/** Delay of a slow server's messages, ms. */
const SLOW_MS = 100;
/** Drift of a slow clock. */
const SLOW_PERCENT = 15;
/** Error of the clock in ms, far beyond the bound that any clock promises. */
const LIE_MS = 1_000;

export const none: FaultPlan = { id: 'none', title: 'no faults' };

export const primaryCrash: FaultPlan = {
  id: 'primary-crash',
  title: 'the leader or primary crashes, and restarts',
  kind: 'crash',
  inject({ target, cluster }) {
    cluster.crash(target);
    return () => cluster.restart(target);
  },
};

/**
 * Cuts the leader off from the other servers, but not from clients. A leader that does not know of its successor may
 * answer clients with old values.
 */
const leaderCut: FaultPlan = {
  id: 'leader-cut',
  title: 'the leader or primary cannot reach the other servers',
  kind: 'partition',
  inject({ system, target, cluster }) {
    const others = system.servers.filter((server) => server !== target);
    cluster.separate(target, others);
    return () => cluster.separate([target, ...others]);
  },
};

/** A plan that only a system with an action of that id can carry out. */
function byAdversary(id: string, kind: FaultClass, title: string): FaultPlan {
  return { id, title, kind, inject: ({ system }) => system.actions?.[id]?.() ?? null };
}

export const FAULT_PLANS: readonly FaultPlan[] = [
  none,

  primaryCrash,

  /**
   * Two of three replicas are gone. A majority cannot be reached any more, but the last replica can go on (lecture 10).
   * Where nobody succeeds the first server, as a lone coordinator (lecture 11), a server of the next role crashes.
   */
  {
    id: 'successor-crash',
    title: 'the leader or primary crashes, and two seconds later its successor; both restart',
    kind: 'crashes',
    inject({ deployment, system, target, cluster }) {
      const crashed = [target];
      cluster.crash(target);
      const second = deployment.world.scheduler.scheduleTask(SUCCESSION_MS, () => {
        const successor = Object.values(system.roles)
          .map((role) => role())
          .find((node) => node !== target);
        if (successor === undefined) return;
        crashed.push(successor);
        cluster.crash(successor);
      });
      return () => {
        second.isCancelled = true;
        cluster.restart(...crashed);
      };
    },
  },

  /** A server that has been repaired, or has taken over, must be good for the next crash. */
  {
    ...primaryCrash,
    id: 'repeated-crash',
    title: 'every three seconds, the current leader or primary crashes for a second',
    strikesAgain: true,
  },

  /** Restarts as for an upgrade. In the end, the data has only survived if every repair was complete. */
  {
    id: 'rolling-restart',
    title: 'every three seconds, the next server crashes for a second',
    kind: 'crash',
    strikesAgain: true,
    inject({ system: { servers }, cluster, strike }) {
      const server = known(servers[strike % servers.length], 'server');
      cluster.crash(server);
      return () => cluster.restart(server);
    },
  },

  /** A client leaves locks, leases and half-written data behind, which others have to clean up (lectures 11 and 12). */
  {
    id: 'client-crash',
    title: 'every three seconds, the next client crashes, and restarts at once',
    kind: 'client-crash',
    strikesAgain: true,
    inject({ system: { clients }, cluster, strike }) {
      cluster.restart(known(clients[strike % clients.length], 'client'));
      return () => {};
    },
  },

  leaderCut,

  /**
   * Leaves a client on the side of the cut-off leader. A system with two leaders answers it from the old one, with old
   * values or with writes that are lost (lecture 4, split brain).
   */
  {
    id: 'stranded-client',
    title: 'the leader or primary, and one client, can reach only each other',
    kind: 'partition',
    inject({ deployment, system, target, cluster }) {
      const isNear = (client: SimNode) => deployment.siteOf(client) === deployment.siteOf(target);
      const client = system.clients.find(isNear) ?? known(system.clients[0], 'client');
      cluster.partition([target, client]);
      return () => cluster.connectAll();
    },
  },

  /** Cuts all links between the last site and the others. */
  {
    id: 'region-cut',
    title: 'one site cannot reach the other sites',
    kind: 'partition',
    inject({ deployment, cluster }) {
      const inside = deployment.nodesAt(deployment.siteAt(-1));
      if (inside.length === 0 || inside.length === cluster.nodes.length) return null;
      cluster.partition(inside);
      return () => cluster.connectAll();
    },
  },

  {
    id: 'message-loss',
    title: 'one request in ten and one reply in ten get lost; other requests are up to 26 ms late',
    kind: 'delivery',
    inject({ cluster }) {
      cluster.faults.inject({ kind: 'network-mode', isReliable: false });
      return () => cluster.faults.inject({ kind: 'network-mode', isReliable: true });
    },
  },

  {
    id: 'late-copies',
    title: `one request in ten arrives up to ${LATE_MS[1]} ms late, and one in ten arrives twice`,
    kind: 'delivery',
    inject({ cluster }) {
      const change = (share: number) =>
        cluster.changeLinks({
          holdProbability: share,
          holdDelayMs: LATE_MS,
          duplicateProbability: share,
          duplicateDelayMs: LATE_MS,
        });
      change(0.1);
      return () => change(0);
    },
  },

  /** A quorum goes on without a slow follower, but a chain waits for every server (lecture 10). */
  {
    id: 'slow-server',
    title: `all messages from one server are delayed by ${SLOW_MS} ms`,
    kind: 'delivery',
    inject({ deployment, target, cluster }) {
      const delayBy = (extraMs: number): void => {
        for (const site of deployment.sites) {
          const [leastMs, mostMs] = deployment.topology.latencyMs(deployment.siteOf(target), site);
          cluster.changeLinks({ latencyMs: [leastMs + extraMs, mostMs + extraMs] }, target, deployment.nodesAt(site));
        }
      };
      delayBy(SLOW_MS);
      return () => delayBy(0);
    },
  },

  /** Stops everything at once. What a system has confirmed by then must be on durable storage (lecture 14, NVRAM). */
  {
    id: 'power-cut',
    title: 'all servers lose power at the same moment, and restart',
    kind: 'power-cut',
    inject({ deployment, system, cluster }) {
      const servers = deployment.world.nodes.filter((node) => !system.clients.includes(node) && node.isAlive);
      cluster.crash(...servers);
      return () => cluster.restart(...servers);
    },
  },

  /** A server with a slow clock believes in its lease for too long. That matters only when it cannot renew the lease. */
  {
    id: 'clock-drift',
    title: `the leader or primary cannot reach the other servers, and its clock runs ${SLOW_PERCENT} % slow`,
    kind: 'drift',
    inject(context) {
      const { target, cluster } = context;
      const rate = target.clock?.rate ?? 1;
      cluster.setClock(target, 1 - SLOW_PERCENT / 100);
      const heal = leaderCut.inject?.(context);
      return () => {
        heal?.();
        cluster.setClock(target, rate);
      };
    },
  },

  /**
   * Breaks systems that rely on clocks. Their promise depends on the bound of the clock's error, and no system promises
   * anything beyond that bound.
   */
  {
    id: 'clock-lie',
    title: `all clocks at one site are ${LIE_MS} ms behind`,
    kind: 'clocks',
    judgesAll: true,
    inject({ deployment, cluster }) {
      const liars = deployment.nodesAt(deployment.siteAt(-1));
      const move = (jumpMs: number) => {
        for (const node of liars) cluster.setClock(node, node.clock?.rate ?? 1, jumpMs);
      };
      move(-LIE_MS);
      return () => move(LIE_MS);
    },
  },

  byAdversary('forking-server', 'lies', 'the server forks one client’s view from the others’, then merges it (SUNDR)'),

  byAdversary(
    'stale-server',
    'lies',
    'the server shows one client a stale state, without the client’s last operation (SUNDR)',
  ),

  byAdversary(
    'lying-primary',
    'lies',
    'the primary returns wrong results, equivocates to its backups, and forges requests (PBFT)',
  ),

  byAdversary(
    'attacker-majority',
    'majority',
    'an attacker with most of the hash power mines a secret chain, and then replaces the public one (Bitcoin)',
  ),
];

/** Stands for every plan that a system tolerates, each in a run of its own. */
export const ALL_FAULTS: FaultPlan = {
  id: 'all',
  title: 'all faults that the system tolerates, one after the other',
  inject: () => null,
};

export function plansFor({ tolerates }: System, faults: FaultPlan): readonly FaultPlan[] {
  if (faults !== ALL_FAULTS) return [faults];
  return FAULT_PLANS.filter(({ kind }) => kind === undefined || tolerates.includes(kind));
}
