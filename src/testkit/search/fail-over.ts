import type { RandomStream } from '../../base/random.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { ServerGroup } from '../servers/server-group.ts';
import type { Trigger, Triggers } from './triggers.ts';

export interface FailOverOptions {
  random: RandomStream;
  triggers: Triggers;
  /** Gives the system work. */
  work(trigger: Trigger | undefined): void;
}

const REPLIES_MAX = 200;
/** Most handlers give up their request in this time. */
const LONG_PAUSE_MS = 3_000;
const ELECTION_MS = 2_000;
/** A client finds the leader in this time. */
const REQUEST_MS = 150;
/** An entry goes to the followers, and their replies come back. */
const REPLICATION_MS = 5;

/** Deposes a group's leader while its entries are in flight. In the end, none of its faults is left. */
export async function failOver(group: ServerGroup, options: FailOverOptions): Promise<void> {
  await group.watch.until(() => group.shownLeader !== undefined, ELECTION_MS);
  const { shownLeader: leader } = group;
  if (leader === undefined) return;
  await (options.random.chance(0.7) ? partition : disrupt)(group, leader, options);
  group.release();
}

/** Partitions the leader away, lets it lead beside its successor for a while, and reconnects it. */
async function partition(group: ServerGroup, leader: SimNode, options: FailOverOptions): Promise<void> {
  const { random, triggers, work } = options;
  const peers = random.shuffle(group.others(leader));
  const majority = peers.slice(random.int(0, Math.floor(peers.length / 2) - 1));
  const minority = group.others(...majority);
  const action = random.pick([undefined, undefined, 'drop', 'delay', 'delay'] as const);
  if (action !== undefined) group.intercept(action, 'reply', leader, peers, { count: REPLIES_MAX });
  work(undefined);
  for (let entries = random.pick([0, 1, 1, 3]); entries > 0; entries--) await triggers.next('persisted', REQUEST_MS);
  await group.sleep(random.between(0, REPLICATION_MS));
  const ends = [group.cut({ from: minority, to: majority }).stop, group.cut({ from: majority, to: minority }).stop];
  if (random.chance(0.6)) work({ kind: 'partitioned', node: leader });
  await group.watch.until(() => majority.some((server) => server === group.shownLeader), ELECTION_MS);
  for (let turns = random.pick([0, 1, 2, 2]); turns > 0; turns--) {
    if (action === 'delay' && random.chance(0.6)) group.release(leader);
    work(group.shownLeader && { kind: 'elected', node: group.shownLeader });
    await pause(group, random);
  }
  // The old leader learns of its successor from a reply, or from the successor's entries.
  for (const end of random.shuffle(ends)) {
    end();
    if (random.chance(0.5)) work(undefined);
    await pause(group, random);
  }
}

/** Lets a follower come back with a later term, so that the leader steps down without any wait (Raft dissertation §9.6). */
async function disrupt(group: ServerGroup, leader: SimNode, { random, work }: FailOverOptions): Promise<void> {
  const follower = random.pick(group.others(leader));
  const reconnect = group.cutBothWays([follower], group.others(follower));
  await group.watch.until(() => group.watch.termOf(follower) > group.watch.termOf(leader), ELECTION_MS / 2);
  if (random.chance(0.7))
    group.intercept('delay', 'reply', leader, group.others(leader, follower), { count: REPLIES_MAX });
  reconnect();
  work(undefined);
  await pause(group, random);
}

function pause(group: ServerGroup, random: RandomStream): Promise<void> {
  return group.sleep(random.between(0, random.chance(0.06) ? LONG_PAUSE_MS : random.pick([20, 150, 400])));
}
