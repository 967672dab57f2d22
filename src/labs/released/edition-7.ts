import { durableWrites, exactlyOnce } from '../../contract/services.ts';
import { shardProgress } from '../../contract/shardkv.ts';
import { key2shard } from '../../sdk/shardkv.ts';
import { background, certainRefusal, deafen, EVERYDAY_TEXTS, TestList, workUntil } from '../../testkit/verbs.ts';
import { GIDS, type Gid } from '../shardkv/cluster.ts';
import { KnownKeys } from '../shardkv/known-keys.ts';
import { SHARDKV } from '../shardkv/lab.ts';
import { withoutGroups } from '../shardkv/without-groups.ts';
import { SHARDKV1 } from '../shardkv1/lab.ts';
import { type AfterStepFaults, atEveryStep } from './every-step.ts';
import { answersLost } from './step-faults.ts';

/** The tests that changed in edition 8, as they were before. */
export const tests = new TestList();

/** The number of entries that the receiver has applied when it goes down: the configuration, the shard, or none. */
const APPLIED = [2, 1, 2, 0, 2];

tests.add(SHARDKV, {
  name: 'shardkv/restart-after-handover',
  title: 'a group that restarts while receiving a shard serves it, even with no other traffic',
  property: shardProgress,
  hint: 'a new leader appends no entry in its own term, so the entries that it inherited stay uncommitted (Raft §5.4.2)',
  maxRaftState: 1,
  isExtra: true,
  faults: ['a group crashes as it acknowledges a shard transfer'],
  minimum: { operations: APPLIED.length + 1, faults: { crash: 3 * APPLIED.length, restart: 3 * APPLIED.length } },
  async run({ cluster }) {
    await cluster.join(...GIDS);
    const known = new KnownKeys(cluster, 1);
    const shard = key2shard(known.keys[0]!);
    // Nobody else has a shard, so that no other traffic pushes the log on.
    for (let other = 0; other < 10; other++) {
      if (other !== shard) await cluster.move(other, 102);
    }
    await cluster.move(shard, 100);
    await known.put(5);

    for (const [round, entries] of APPLIED.entries()) {
      const receiver: Gid = round % 2 === 0 ? 101 : 100;
      const group = cluster.group(receiver);
      const hasApplied = cluster.progressOf(group, entries);
      const disturbed = cluster.disturbPassage(
        (sender) => sender === group && hasApplied(),
        () => group.crashAll(),
      );
      await cluster.move(shard, receiver);
      await disturbed;
      await cluster.elapse(1_000);
      group.restartAll();
      await cluster.elapse(1_000);
      await known.check();
    }
  },
  end: withoutGroups,
});

const RESTORE_CLIENTS = 6;
/** The group must trim everything before this many writes. */
const FILLERS = 40;
const FILLER_CHARS = 150;
const VALUE_CHARS = [1, 5_000] as const;

tests.add(SHARDKV, {
  name: 'shardkv/retry-after-restore',
  title: 'servers restarted from a snapshot do not reapply an append whose reply was lost',
  property: exactlyOnce,
  hint: 'a shard’s duplicate table is missing from the snapshot, or is not restored after a restart',
  maxRaftState: 1000,
  isExtra: true,
  faults: ['replies to several clients lost until the group has trimmed its log and restarted'],
  minimum: {
    operations: FILLERS + 2 * RESTORE_CLIENTS,
    faults: { cut: 2, mute: RESTORE_CLIENTS, crash: 3, restart: 3 },
  },
  async run({ cluster }) {
    await cluster.join(100);
    const group = cluster.group(100);
    const reader = cluster.newClerk();
    const clerks = Array.from({ length: RESTORE_CLIENTS }, () => cluster.newClerk());
    for (const [i, clerk] of clerks.entries()) await cluster.soon(clerk.put(String(i), 'x first y'));

    const nodes = clerks.map(({ node }) => node);
    const letHear = deafen(cluster, { from: nodes, to: group.servers, text: 'x once y' });
    const appends = background(Promise.all(clerks.map((clerk, i) => clerk.append(String(i), 'x once y'))));
    for (const i of clerks.keys()) {
      while (!(await cluster.soon(reader.get(String(i)))).includes('x once y')) await cluster.elapse(20);
    }
    for (const clerk of clerks) group.limit(clerk, []);
    letHear();

    for (let i = 0; i < FILLERS; i++) {
      await cluster.soon(reader.put(`9 filler ${i % 3}`, String(i).padEnd(FILLER_CHARS, '.')));
    }
    group.crashAll();
    group.restartAll();
    for (const clerk of clerks) group.limit(clerk, group.servers);
    await cluster.soon(appends);
    await cluster.readAll();
  },
  async end(cluster, phase) {
    phase.stage('keys and values with commas, quotes and newlines move to another group, which restarts');
    const clerk = cluster.newClerk();
    const nextText = phase.deck(EVERYDAY_TEXTS);
    for (const key of EVERYDAY_TEXTS) {
      await cluster.soon(clerk.put(key, nextText().padEnd(phase.draw('chars', VALUE_CHARS), '.')));
    }
    await cluster.join(101);
    await cluster.leave(100);
    for (const key of EVERYDAY_TEXTS) await cluster.soon(clerk.append(key, 'x moved y'));
    await cluster.readAll();
    cluster.group(101).restartAll();
    await cluster.readAll();
  },
});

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
