import { repair } from '../../../../testkit/servers/repair.ts';
import type { RaftCluster } from '../../cluster.ts';
import type { Features } from '../../features.ts';
import { expectCaughtUp, PATIENTLY } from '../../final-phases/expect-caught-up.ts';
import type { Stages } from '../situation-runs.ts';

const ROUNDS = 6;
const BURST = [1, 60] as const;
const TAIL = [0, 30] as const;
const COMMAND_CHARS = [10, 200] as const;
const LARGE_COMMAND_CHARS = [70_000, 100_000] as const;
const PAUSE_MS = [0, 2_000] as const;
const NEAR_MS = [1, 10] as const;
const FAR_MS = [20, 60] as const;
/** Servers are far apart for a while only: one that gives up its calls after 50 ms gets nothing done meanwhile. */
const FAR_FOR_MS = 3_000;

type Absence = 'is disconnected' | 'cannot send' | 'is down';

/**
 * One server after the other misses commands, and comes back. The seed draws who is away, in which way and for how long,
 * the commands, the distance between the servers, and whether another command follows.
 */
export async function variedAbsences(cluster: RaftCluster, stages: Stages, { crashes }: Features): Promise<void> {
  const nextAbsence = stages.deck<Absence>([
    'is disconnected',
    'cannot send',
    ...(crashes ? ['is down' as const] : []),
  ]);
  const nextIsLeader = stages.deck([true, false]);
  const nextDistance = stages.deck([NEAR_MS, NEAR_MS, FAR_MS]);
  const nextIsQuiet = stages.deck([true, true, false]);
  for (let round = 0; round < ROUNDS; round++) {
    const leader = await cluster.currentLeader();
    const away = nextIsLeader() ? leader : cluster.random.pick(cluster.others(leader));
    const [absence, isQuiet] = [nextAbsence(), nextIsQuiet()];
    const [burst, distanceMs] = [stages.draw('operations', BURST), stages.draw('distanceMs', nextDistance())];
    stages.begin(
      `links have ${distanceMs} ms of latency, ${away.spec.name} ${absence} during a burst of ${burst} commands, and ${isQuiet ? 'no' : 'a'} command follows its return`,
    );
    cluster.changeLinks({ latencyMs: [distanceMs / 2, distanceMs] });
    const closeIn = cluster.world.scheduler.scheduleTask(FAR_FOR_MS, () =>
      cluster.changeLinks({ latencyMs: undefined }),
    );

    if (absence === 'cannot send' && away !== leader) cluster.drop({ from: away, to: cluster.others(away) });
    else cluster.partition(away);
    if (away === leader) await cluster.submitMany(leader, 1 + stages.draw('operations', TAIL));
    if (absence === 'is down') cluster.crash(away);
    const byOthers = { ...PATIENTLY, servers: cluster.servers.length - 1 };
    await cluster.agree(byOthers);
    const next = await cluster.currentLeader();
    for (let i = 0; i < burst; i++) {
      await cluster.submit(next, cluster.freshCommand().padEnd(stages.draw('chars', COMMAND_CHARS), ', "é"\n'));
    }
    await cluster.agree(byOthers);
    await cluster.sleep(stages.draw('pauseMs', PAUSE_MS));

    closeIn.isCancelled = true;
    repair(cluster, [cluster]);
    if (isQuiet) await expectCaughtUp(cluster);
    await cluster.agree(PATIENTLY);
  }

  const chars = stages.draw('chars', LARGE_COMMAND_CHARS);
  stages.begin(`the test submits a command of ${chars} characters`);
  await cluster.submit(await cluster.currentLeader(), cluster.freshCommand().padEnd(chars, '.'));
  await cluster.agree(PATIENTLY);
}
