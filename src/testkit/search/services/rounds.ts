import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { serversKeepUp } from '../../raft/contract.ts';
import type { Cluster, Nodes } from '../../servers/cluster.ts';
import type { ServerGroup } from '../../servers/server-group.ts';
import { premisesFor } from '../counterexamples/schedules.ts';
import type { Draws } from '../draws.ts';
import { expectLeaderStays } from '../expect-leader-stays.ts';
import type { Nemesis } from '../nemesis.ts';
import type { Trigger } from '../triggers.ts';

/** The clients of a service on Raft, and the checks of what they see. */
export interface ReplicatedLoad {
  /** Begins some calls, or none. */
  work(trigger: Trigger | undefined): void;
  /** Begins a call at one server for certain. Absent: `work` has to do. */
  ask?(server: SimNode): void;
  /** Begins no more calls, and ends the faults of the clients. */
  rest(): void;
  /** @throws PropertyViolated unless all calls return. */
  expectReturned(): Promise<unknown>;
  /** Reads the state of the service. @throws PropertyViolated when that, or the history, is wrong. */
  verify(): Promise<unknown>;
  /** A few operations that overtake the clients that are disconnected in a call; undefined if there are no such clients. */
  overtaking?(): (() => Promise<unknown>) | undefined;
  /** Commits a small entry. */
  commit(): Promise<unknown>;
  /** Checks the servers when all of them have applied the whole log. */
  inspect?(): Promise<unknown>;
}

/** The premises at which the searches of replicated services aim. Those of Raft itself have searches of their own. */
export const SERVICE_PREMISES = premisesFor('clients');

/** Some clerks of the tests wait 30 s for a call, and most of that must be left when the faults are over. */
export const ROUND_MS = 6_000;
/** No further round begins after so many events: some clerks retry without a pause. */
const RUN_EVENTS = 2_000;
const CATCHING_UP = { attempts: 6, ms: 4_000 };
/** Each call of a schedule needs a client. */
const ASKS_MAX = 2;
const QUIET_MS = 400;

/** Draws how many of the RPCs between some nodes lose their request or their reply. Most rounds lose many. */
export function drawLosses(cluster: Cluster, draws: Draws, callers: Nodes, callees: Nodes): void {
  const probability = draws.random.pick([0, 0.1, 0.3, 0.5]);
  for (const direction of probability > 0 ? draws.some(['request', 'reply'] as const) : [])
    cluster.intercept('drop', direction, callers, callees, { probability, count: 50 });
}

/** Lets the nemesis and the clients work for so many events. */
export function disturb(
  { world }: Cluster,
  nemesis: Nemesis,
  { load, events }: { load: Pick<ReplicatedLoad, 'work' | 'ask'>; events: number },
): Promise<void> {
  const endMs = world.nowMs + ROUND_MS;
  return nemesis.disturb({
    events,
    work: (trigger) => load.work(trigger),
    write(leader, commands) {
      if (load.ask === undefined) return load.work({ kind: 'elected', node: leader });
      for (let left = Math.min(commands, ASKS_MAX); left > 0; left--) load.ask(leader);
    },
    isOver: () => world.nowMs >= endMs,
  });
}

/**
 * Plays rounds of faults on a replicated service. After each round all calls must return, perhaps without a minority of
 * the servers. In the end every server must catch up, and the state must survive a failover or a restart of all.
 */
export async function playRounds(
  group: ServerGroup,
  nemesis: Nemesis,
  { load, draws: { random } }: { load: ReplicatedLoad; draws: Draws },
): Promise<void> {
  const minority = () => random.shuffle(group.servers).slice(0, Math.floor((group.servers.length - 1) / 2));
  const repeats = (share: number) => random.chance(share) && nemesis.spent < RUN_EVENTS;
  if (random.chance(0.7)) await group.watch.until(() => group.shownLeader !== undefined, 2_000);
  do {
    if (nemesis.hasAim || random.chance(0.5))
      await disturb(group, nemesis, { load, events: random.pick([150, 300, 700]) });
    else {
      await nemesis.failOver(group, (trigger) => load.work(trigger));
      if (repeats(0.5)) await nemesis.failOver(group, (trigger) => load.work(trigger));
    }
    await nemesis.heal();
    const overtake = random.chance(0.8) ? load.overtaking?.() : undefined;
    if (overtake !== undefined) {
      // The log moves on before the retries of the disconnected clients arrive, perhaps at a server that has only a snapshot.
      const lagging = random.chance(0.4) ? minority() : [];
      group.crash(...lagging);
      await overtake();
      group.restart(...lagging);
      if (lagging.length > 0) await group.sleep(QUIET_MS);
      if (random.chance(0.8)) group.restart(...(lagging.length > 0 ? [await group.currentLeader()] : group.servers));
    } else if (random.chance(0.1)) group.restartAll();
    load.rest();
    if (random.chance(0.2)) group.crash(...minority());
    await load.expectReturned();
    await load.verify();
    group.restart(...group.others(...group.running));
  } while (nemesis.hasAim || repeats(0.55));
  await expectKeptUp(group, () => load.commit());
  if (random.chance(0.3)) await expectLeaderStays(group, () => group.sleep(QUIET_MS));
  await load.inspect?.();
  if (random.chance(0.5)) group.restartAll();
  else group.crash(await group.currentLeader());
  await load.verify();
}

/**
 * Commits an entry, and waits until every server has applied it. A new leader may not know that the entry is committed
 * until it has committed one of its own (Raft §5.4.2), so there are several attempts.
 *
 * @throws PropertyViolated if some server stays behind.
 */
export async function expectKeptUp(group: ServerGroup, commit: () => Promise<unknown>): Promise<void> {
  const { log, servers, watch } = group;
  const { attempts, ms } = CATCHING_UP;
  for (let attempt = 1; ; attempt++) {
    await commit();
    const index = log.lastIndex;
    const behind = () => servers.find((server) => !log.mayHaveApplied(server, index));
    await watch.until(() => behind() === undefined, ms);
    const server = behind();
    if (server === undefined) return;
    if (attempt < attempts) continue;
    group.fail(serversKeepUp, log.behind(server, index, ms));
  }
}
