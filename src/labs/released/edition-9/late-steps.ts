import { durableWrites } from '../../../contract/services.ts';
import { background, certainRefusal, ODD_TEXTS, TestList, workUntil } from '../../../testkit/verbs.ts';
import { SHARDKV1 } from '../../shardkv1/lab.ts';
import type { AfterStepFaults } from '../every-step.ts';
import { atEveryStep } from '../every-step.ts';
import { answersLost } from '../step-faults.ts';

/** The tests that changed in edition 10, as they were before. */
export const tests = new TestList();

const CHANGES = 12;
const CLIENTS = 3;
const KEYS = Array.from({ length: 24 }, (_, i) => `k${i}`);
const LATE_MS = [0, 1_500] as const;
/** Two changes are over by then. */
const COPIES_MS = 1_500;
/** A change has frozen its first shard by then. */
const FREEZE_MS = 100;
const SILENCE_MS = 300;

tests.add(SHARDKV1, {
  name: 'shardkv1/groups/late-steps',
  title: 'late duplicates of FreezeShard, InstallShard and DeleteShard change nothing',
  property: durableWrites,
  hint: 'a group executes a late or duplicate FreezeShard, InstallShard or DeleteShard, because it does not keep the latest configuration number for each shard',
  groups: 2,
  isExtra: true,
  faults: ['every request of the controller delivered again, up to 1.5 s later'],
  minimum: { operations: 5 * CLIENTS + KEYS.length, faults: { 'link-quality': 1 } },
  async run({ cluster, controller }) {
    cluster.start(2);
    const copied = { duplicateProbability: 1, duplicateDelayMs: LATE_MS };
    cluster.changeLinks(copied, [controller.node], cluster.servers);
    let isOver = false;
    const clerks = Array.from({ length: CLIENTS }, () => cluster.newClerk());
    const work = background(workUntil(cluster, clerks, { keys: KEYS, isOver: () => isOver, pauseMs: [0, 100] }));
    for (let change = 0; change < CHANGES; change++) {
      await cluster.changed(change % 2 === 0 ? controller.join(2) : controller.leave(2));
      await cluster.elapse(cluster.random.between(...LATE_MS) / 2);
    }
    await cluster.elapse(LATE_MS[1]);
    isOver = true;
    await cluster.soon(work);
    for (const key of KEYS) await cluster.soon(cluster.newClerk().get(key));
  },
  end: atEveryStep(answersLost, async (groups) => {
    await copiesMeetFrozenShard(groups);
    await certainRefusal(groups.cluster, groups.phase);
    await moveOddTexts(groups);
  }),
});

/** A shard leaves a group, comes back, and is about to leave again when the steps of its first move arrive once more. */
async function copiesMeetFrozenShard({ cluster, phase, controller, write, exchange }: AfterStepFaults): Promise<void> {
  phase.stage(
    'the requests of an old configuration change arrive again while a shard is frozen, and replies to the controller are lost',
  );
  const { world, servers } = cluster;
  const dueMs = world.nowMs + COPIES_MS;
  cluster.changeLinks(
    { duplicateProbability: 1, duplicateDelayMs: [COPIES_MS, COPIES_MS] },
    [controller.node],
    servers,
  );
  await exchange();
  cluster.changeLinks({ duplicateProbability: 0 }, [controller.node], servers);
  await exchange();
  await cluster.elapse(Math.max(0, dueMs - FREEZE_MS - world.nowMs));
  const letHear = cluster.cut(servers, [controller.node]);
  const done = background(exchange());
  await cluster.elapse(SILENCE_MS);
  letHear();
  await done;
  await write();
}

/** Reads odd keys before they exist, and again after a write, a move and a restart. */
async function moveOddTexts({ cluster, phase, controller, write }: AfterStepFaults): Promise<void> {
  phase.stage('keys such as "" and "__proto__" are read and written, and move to another group, which restarts');
  const clerk = cluster.newClerk();
  const read = async (): Promise<void> => {
    for (const key of ODD_TEXTS) await cluster.soon(clerk.get(key));
    cluster.expectLinearizable();
  };
  for (const key of ODD_TEXTS) await cluster.soon(clerk.overwrite(key, `x ${key} y`));
  await read();
  const config = await cluster.changed(controller.query());
  const gids = [...new Set(config.shards)];
  const shards = config.shards.map((gid) => gids.find((other) => other !== gid) ?? gid);
  await cluster.changed(controller.assign({ ...config, shards }));
  await write();
  await read();
  for (const gid of gids) cluster.group(gid).restartAll();
  await read();
}
