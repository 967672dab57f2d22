import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { deliverAgain } from '../../search/stale-requests.ts';
import { nextMessage } from '../../servers/next-message.ts';
import type { RaftCluster } from '../cluster.ts';
import { PATIENTLY } from '../endings/expect-caught-up.ts';
import { agreeUntilDue } from './snapshot-rounds.ts';

/** Entries up to the next snapshot, and behind it. */
const COVERED = 2;
const BEHIND = 2;
/** The followers start no election while they hear nothing. */
const SLOW_RATE = 0.1;
const STEP_MS = 1_000;

/**
 * Delivers a snapshot to a follower that has acknowledged the entries behind it, and knows of no commit. Each step waits for
 * its message. That suits a leader that sends again without waiting for a reply.
 *
 * @returns false if the leader has not sent these messages.
 */
export async function delaySnapshot(cluster: RaftCluster): Promise<boolean> {
  const { world, watch, log } = cluster;
  const last = (await agreeUntilDue(cluster, COVERED)) + COVERED + BEHIND;
  const leader = await cluster.currentLeader();
  const [follower, other] = cluster.random.shuffled(cluster.others(leader)) as [SimNode, SimNode];
  const sentTo = (receiver: SimNode, matches: (rpc: Rpc) => boolean) =>
    nextMessage(world, 'onSend', {
      matches: (rpc) => rpc.from === leader && rpc.to === receiver && matches(rpc),
      withinMs: STEP_MS,
    });
  const send = async (receiver: SimNode, count: number) => {
    await cluster.startMany(leader, count - 1);
    const command = cluster.freshCommand();
    const sent = sentTo(receiver, ({ args }) => args.includes(command));
    await cluster.start(leader, command);
    const rpc = await sent;
    cluster.cut([leader], [receiver]);
    return rpc;
  };
  for (const server of [follower, other]) cluster.setClock(server, SLOW_RATE);
  await cluster.replicate();

  // One follower acknowledges the entries up to the snapshot, and the other one is sent all. The leader hears of neither.
  cluster.delay('request', leader, follower);
  cluster.delay('reply', leader, other);
  await send(other, COVERED);
  const entries = await send(follower, BEHIND);
  await cluster.replicate();

  // The leader commits the covered entries, and sends its snapshot in vain. Then it commits the rest with the follower.
  const sent = sentTo(follower, ({ method }) => method !== entries?.method);
  cluster.deliverDelayed(leader);
  const rpc = await sent;
  const sentAtMs = world.nowMs;
  cluster.deliverDelayed();
  const isCommitted = await watch.until(() => log.commandAt(last) !== undefined, STEP_MS);

  // Only the follower still has the entries behind the snapshot.
  cluster.disconnect(leader);
  if (rpc !== undefined) deliverAgain(cluster, { rpc, sentAtMs });
  cluster.faults.inject({ kind: 'cut', from: [leader.id], to: [follower.id, other.id], isCut: false });
  for (const server of [follower, other]) cluster.setClock(server, 1);
  await cluster.agree(PATIENTLY);
  cluster.connect(leader);
  return rpc !== undefined && isCommitted;
}
