import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { background } from '../../lab-test/background.ts';
import type { LabTest } from '../../lab-test/lab-test.ts';
import { requireMinimum } from '../../lab-test/require-minimum.ts';
import type { RaftCluster } from '../cluster.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { leaderCompleteness } from '../properties.ts';
import { ChurnClient } from './churn-client.ts';

const CLIENTS = 3;
const TICKS = 20;
/** Servers often keep up with changes this rare, and changes this frequent leave nobody in peace. */
const TICK_MS = 700;
/** At these ticks the leader goes, with everybody else connected. */
const LEADER_DISCONNECTS_AT = 4;
const LEADER_CRASHES_AT = 8;
/** Until this tick a majority stays connected. Later, as in Go, chance may take it away for a while. */
const MAJORITY_UNTIL_TICK = 10;
const SETTLE_MS = 1_000;
/** Commands that clients must have seen committed while servers came and went. */
const SEEN_MIN = 5;

export function churnTest(options: { name: string; title: string; isUnreliable?: boolean }): LabTest {
  return defineRaftTest({
    ...options,
    property: leaderCompleteness,
    servers: 5,
    faults: ['servers disconnected, crashed and restarted at random'],
    minimum: { commits: SEEN_MIN, elections: 2, crashes: 1, faults: { isolate: 2 } },
    run: ({ cluster }) => churn(cluster),
  });
}

/** Clients propose commands while servers are disconnected, crashed and brought back at random. */
async function churn(cluster: RaftCluster): Promise<void> {
  const { servers, world } = cluster;
  const clients = Array.from(
    { length: world.variation.clients ?? CLIENTS },
    (_, number) => new ChurnClient(cluster, number),
  );
  const ended = clients.map((client) => background(client.run()));

  for (let tick = 0; tick < TICKS; tick++) {
    if (tick === LEADER_DISCONNECTS_AT) cluster.disconnect(await leaderOfAll(cluster));
    else if (tick === LEADER_CRASHES_AT) crash(cluster, await leaderOfAll(cluster));
    else disturbAtRandom(cluster, tick);
    await cluster.elapse(TICK_MS);
  }

  await cluster.elapse(SETTLE_MS);
  if (!world.network.isReliable) cluster.faults.inject({ kind: 'network-mode', isReliable: true });
  bringBack(cluster, ...servers);
  for (const client of clients) client.stop();
  await Promise.all(ended);
  await cluster.elapse(SETTLE_MS);
  await cluster.agree();

  const seen = clients.flatMap((client) => client.seen);
  for (const { index, command, atMs } of seen) {
    const count = cluster.countApplied(index);
    if (count === servers.length) continue;
    cluster.fail(leaderCompleteness, {
      message: `a client saw ${JSON.stringify(command)} committed, but it was lost`,
      expected: `all ${servers.length} servers apply it at index ${index}, where it was at ${atMs.toFixed(1)} ms`,
      actual: `${count} of them did`,
    });
  }
  requireMinimum([{ what: 'commands that clients saw committed', least: SEEN_MIN, count: seen.length }]);
}

function disturbAtRandom(cluster: RaftCluster, tick: number): void {
  const { random, servers } = cluster;
  const mayLose = (server: SimNode) =>
    tick >= MAJORITY_UNTIL_TICK || cluster.connected.filter((other) => other !== server).length > servers.length / 2;
  const [disconnected, broughtBack, crashed] = [random.pick(servers), random.pick(servers), random.pick(servers)];
  if (random.chance(0.2) && mayLose(disconnected)) cluster.disconnect(disconnected);
  if (random.chance(0.5)) bringBack(cluster, broughtBack);
  if (random.chance(0.2) && crashed.isAlive && mayLose(crashed)) crash(cluster, crashed);
}

async function leaderOfAll(cluster: RaftCluster): Promise<SimNode> {
  bringBack(cluster, ...cluster.servers);
  return await cluster.electedLeader();
}

/** Crashes a server and disconnects it, until it is brought back. */
function crash(cluster: RaftCluster, server: SimNode): void {
  cluster.disconnect(server);
  cluster.crash(server);
}

/** Connects servers, and restarts those of them that have crashed. */
function bringBack(cluster: RaftCluster, ...servers: SimNode[]): void {
  cluster.restart(...servers.filter((server) => !server.isAlive));
  cluster.connect(...servers);
}
