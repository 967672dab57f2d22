import { known } from '../../base/assert.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { timeText } from '../compare/figures.ts';
import { spanner, spannerWith } from '../compare/systems/spanner.ts';
import { datacenter, rack, threeRegions } from '../compare/topology.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import { askedAbout, inFile } from '../question.ts';
import type { Stage } from '../stage.ts';

/** Keys in different groups, by the number of their group. */
const GROUPS: Readonly<Record<'x' | 'y' | 'z', number>> = { x: 0, y: 1, z: 1 };

/** The replicas of a key's group, by site. */
function replicasOf(stage: Stage, key: keyof typeof GROUPS): SimNode[] {
  return [0, 1, 2].map((replica) => stage.node(`group ${GROUPS[key]} replica ${replica}`));
}

/** The replica that leads a key's group now. */
async function leaderOf(stage: Stage, key: keyof typeof GROUPS): Promise<SimNode> {
  let [leader, latest] = [undefined as SimNode | undefined, -1];
  for (const replica of replicasOf(stage, key)) {
    const state = await stage.call<{ term: number; isLeader: boolean }>(replica, 'getState');
    if (state?.isLeader && state.term > latest) [leader, latest] = [replica, state.term];
  }
  return known(leader, `leader of ${key}`);
}

/** Names the clients, and gives each Paxos group one lane, as the lecture does. */
function nameParties(stage: Stage, clients: Parameters<Stage['name']>[0]): void {
  stage.name({ ...clients, 'x’s group': replicasOf(stage, 'x'), 'y’s group': replicasOf(stage, 'y') });
}

/** The clients at the site of the leader of x, from the one with the slowest clock to the one with the fastest. */
async function clientsAtLeader(stage: Stage): Promise<SimNode[]> {
  const { deployment, world } = stage;
  const timeOf = ({ clock }: SimNode) => clock?.localMs(world.nowMs) ?? world.nowMs;
  return stage.clientsAt(deployment.siteOf(await leaderOf(stage, 'x'))).sort((a, b) => timeOf(a) - timeOf(b));
}

/** Tells whether the reader with the slowest clock sees a write that has just been confirmed. */
async function seesConfirmedWrite(stage: Stage): Promise<boolean> {
  const [reader, writer] = (await clientsAtLeader(stage)) as [SimNode, SimNode];
  nameParties(stage, { writer, reader });
  await stage.write(writer, 'x', 'old');
  await stage.sleep(1_000);
  stage.begin();
  await stage.write(writer, 'x', 'new');
  return (await stage.read(reader, 'x')).x === 'new';
}

/** Writes both keys in a transaction, which the leader of x coordinates. */
function writeBoth(stage: Stage, client: SimNode, x: string, y: string): Promise<unknown> {
  return stage.request(client, { op: 'write', key: 'x', value: x }, { op: 'write', key: 'y', value: y });
}

/** Sets x = 1 and y = 0, before a transfer of 1 from x to y, and begins the picture. */
async function beforeTransfer(stage: Stage): Promise<Record<'writer' | 'reader', SimNode>> {
  const [reader, writer] = (await clientsAtLeader(stage)) as [SimNode, SimNode];
  nameParties(stage, { writer, reader });
  await writeBoth(stage, writer, '1', '0');
  await stage.sleep(1_000);
  stage.begin();
  return { writer, reader };
}

/** Makes a node's messages to the group of y slow. */
function delayToY(stage: Stage, from: SimNode): void {
  for (const replica of replicasOf(stage, 'y')) stage.delay(from, replica, SLOW_MS);
}

async function audit(stage: Stage, reader: SimNode): Promise<string> {
  const { x, y } = await stage.read(reader, 'x', 'y');
  return Number(x) + Number(y) === 1 ? 'x and y add up' : 'the reader sees half a transfer';
}

const SLOW_MS = 200;
const CLOCK_BEHIND_MS = 10_000;

export const SPANNER_QUESTIONS = askedAbout(spanner, threeRegions, {
  'write-skew': {
    question:
      'Two doctors are on call, x and y. In one transaction, each checks whether the other is on call, and if so goes home. Both do it at the same time. Who is left?',
    async play(stage) {
      const [one, two] = [stage.clientAt('us-east'), stage.clientAt('eu')];
      await writeBoth(stage, one, 'on call', 'on call');
      await stage.sleep(1_000);
      const [t1, t2] = [new ManualTransaction(stage, one), new ManualTransaction(stage, two)];
      nameParties(stage, { 'doctor x': one, 'doctor y': two });
      stage.begin();
      const seen = await Promise.all([t1.read('y'), t2.read('x')]);
      if (seen[0] === 'on call') await t1.write('x', 'at home');
      if (seen[1] === 'on call') await t2.write('y', 'at home');
      await Promise.all([t1.commit(), t2.commit()]);
      const { x, y } = await stage.read(one, 'x', 'y');
      return x === 'at home' && y === 'at home' ? 'nobody is left' : 'at least one doctor stays';
    },
    answer: 'at least one doctor stays',
    rule: 'each shard first acquires a lock on the record, also to read it (lecture 13: two-phase locking ensures serializability)',
    bug: 'Writers do not wait for those who have read.',
    patches: inFile('spanner/lock-table.ts', {
      find: "(mode === 'write' || other.held.get(key) === 'write')",
      replace: "other.held.get(key) === 'write'",
    }),
    anomaly: 'nobody is left',
    decidedBy: ['its holder is wounded', 'vote yes'],
  },

  'lost-read-locks': {
    question:
      'x is 0, and T1 has read it, to add 1. The leader with the read lock crashes, and T2 does x = x + 1 at the next leader. Now T1 wants to commit. How many commit, and what is x?',
    async play(stage) {
      const [one, two] = [stage.clientAt('us-east'), stage.clientAt('us-west')];
      const [t1, t2] = [new ManualTransaction(stage, one), new ManualTransaction(stage, two)];
      nameParties(stage, { T1: one, T2: two });
      await stage.write(one, 'x', '0');
      stage.begin();
      await t1.increment('x');
      stage.crash(await leaderOf(stage, 'x'));
      await t2.increment('x');
      const committed = [await t2.commit(), await t1.commit()].filter(Boolean).length;
      return `${committed} committed, x = ${(await stage.read(two, 'x')).x}`;
    },
    answer: '1 committed, x = 1',
    plantedBug: 'T07',
    anomaly: '2 committed, x = 1',
    decidedBy: ['has no read lock', 'has no read lock'],
  },

  'coordinator-crashes': {
    question:
      'The coordinator tells the client that x = 1 and y = 1 are committed, and crashes before it can tell the group of y. Is half of the transaction lost?',
    async play(stage) {
      const coordinator = await leaderOf(stage, 'x');
      const client = stage.clientAt(stage.deployment.siteOf(coordinator));
      nameParties(stage, { client });
      // The group of y can vote, but hears nothing.
      const dropped = stage.cut({ from: coordinator, to: replicasOf(stage, 'y') });
      await writeBoth(stage, client, '1', '1');
      stage.crash(coordinator);
      dropped.stop();
      await stage.sleep(10_000);
      const { x, y } = await stage.read(client, 'x', 'y');
      const found = `x = ${x ?? 0}, y = ${y ?? 0}`;
      return found === 'x = 1, y = 1' ? `no: ${found}` : `yes: ${found}`;
    },
    answer: 'no: x = 1, y = 1',
    rule: 'the coordinator logs its decision via Paxos, and the next leader tells it (lecture 13: replicating the TC solves this problem)',
    bug: 'Only the leader that decided knows the outcome; the next one treats the transaction as undecided, and aborts it.',
    patches: [
      {
        file: 'spanner/group-state.ts',
        find: 'if (decision !== undefined) return decision.outcome;\n    if (!this.isOver(tid)) return undefined;',
        replace: 'if (decision !== undefined || !this.isOver(tid)) return undefined;',
      },
      {
        file: 'spanner/coordinator.ts',
        find: 'for (const tid of this.#leader.state.decisions.keys()) void this.#publish(tid);',
        replace: '',
      },
    ],
    anomaly: 'yes: x = 1, y = 0',
    decidedBy: [/y’s group: commit @\d+$/, 'y’s group: abort'],
  },

  'reads-without-locks': {
    question:
      'A transaction has read x, and its user thinks about what to write. Meanwhile somebody on another continent only reads x. How long does that take?',
    async play(stage) {
      const [writer, reader] = [stage.clientAt('us-east'), stage.clientAt('eu')];
      nameParties(stage, { writer, reader });
      await stage.write(writer, 'x', 'value');
      await new ManualTransaction(stage, writer).read('x');
      await stage.sleep(1_000);
      stage.begin();
      const beganMs = stage.world.nowMs;
      await stage.read(reader, 'x');
      stage.note(`the read took ${timeText(stage.world.nowMs - beganMs)}`);
      return stage.world.nowMs - beganMs < 2 ? 'less than two milliseconds' : 'some round trips over the ocean';
    },
    answer: 'less than two milliseconds',
    rule: 'read-only transactions read at the local replica, without locks and two-phase commit (lecture 13)',
    bug: 'A transaction that only reads goes to the leaders and takes locks, like any other.',
    patches: inFile('spanner/client.ts', {
      find: "return request.steps.every(({ op }) => op === 'read') ? this.#readOnly(request) : this.#readWrite(request);",
      replace: 'return request.steps.length === 0 ? this.#readOnly(request) : this.#readWrite(request);',
    }),
    anomaly: 'some round trips over the ocean',
    decidedBy: ['read x @', 'lock and read x'],
  },

  snapshot: {
    question:
      'What if read-only transactions just read the latest committed values? A reader asks for x and y. Its request for y is slow, and meanwhile a transfer moves 1 from x to y.',
    whatIf: true,
    topology: datacenter,
    async play(stage) {
      const { writer, reader } = await beforeTransfer(stage);
      delayToY(stage, reader);
      const seen = audit(stage, reader);
      await stage.sleep(20);
      await writeBoth(stage, writer, '0', '1');
      return seen;
    },
    answer: 'x and y add up',
    plantedBug: 'T09',
    anomaly: 'the reader sees half a transfer',
    decidedBy: ['answers y', 'answers y'],
  },

  'stale-replica': {
    question:
      'A reader’s local Spanner replica was not in the Paxos majority, and has not seen the last write. What does the reader get?',
    async play(stage) {
      const { deployment } = stage;
      const leader = await leaderOf(stage, 'x');
      const replica = replicasOf(stage, 'x').find((each) => each !== leader) ?? leader;
      const writer = stage.clientAt(deployment.siteOf(leader));
      await stage.write(writer, 'x', 'old');
      await stage.sleep(1_000);
      stage.begin({
        writer,
        majority: replicasOf(stage, 'x'),
        'local replica': replica,
        reader: stage.clientAt(deployment.siteOf(replica)),
      });
      stage.isolate(replica, stage.system.servers);
      await stage.write(writer, 'x', 'new');
      const { x } = await stage.read(stage.clientAt(deployment.siteOf(replica)), 'x');
      return x === 'new' ? 'the reader gets the new value all the same' : 'the reader gets the old value';
    },
    answer: 'the reader gets the new value all the same',
    plantedBug: 'T03',
    anomaly: 'the reader gets the old value',
    decidedBy: ['the read waits', 'though safe time'],
  },

  prepared: {
    question:
      'A replica has seen all writes up to a reader’s timestamp, but a transfer between x and y is prepared and not yet decided. What if the replica answered at once?',
    whatIf: true,
    topology: datacenter,
    async play(stage) {
      const { writer, reader } = await beforeTransfer(stage);
      delayToY(stage, await leaderOf(stage, 'x'));
      await writeBoth(stage, writer, '0', '1');
      return audit(stage, reader);
    },
    answer: 'x and y add up',
    plantedBug: 'T04',
    anomaly: 'the reader sees half a transfer',
    decidedBy: ['the read waits', 'though a write'],
  },

  'commit-timestamp': {
    question:
      'A transfer from x to y writes two groups, and each proposes a timestamp when it prepares. Between the two, somebody reads x and y. What if the transfer got the lower timestamp?',
    whatIf: true,
    topology: datacenter,
    async play(stage) {
      const { writer, reader } = await beforeTransfer(stage);
      delayToY(stage, writer);
      void writeBoth(stage, writer, '0', '1');
      await stage.sleep(SLOW_MS / 2);
      return audit(stage, reader);
    },
    answer: 'x and y add up',
    rule: 'the commit timestamp is not below any prepare timestamp (paper, section 4.2.1)',
    bug: 'The coordinator chooses the least of the prepare timestamps, up to which a group may have answered readers already.',
    patches: inFile('spanner/coordinator.ts', {
      find: 'decide(Math.max(...(known as number[])))',
      replace: 'decide(Math.min(...(known as number[])))',
    }),
    anomaly: 'the reader sees half a transfer',
    decidedBy: ['commits @', 'commits @'],
  },

  'start-rule': {
    question:
      'What if a read-only transaction took TT.now().earliest as its timestamp, and not latest? It begins just after a write has committed.',
    whatIf: true,
    topology: rack,
    async play(stage) {
      return (await seesConfirmedWrite(stage)) ? 'the reader sees the write' : 'the reader misses the committed write';
    },
    answer: 'the reader sees the write',
    plantedBug: 'T02',
    anomaly: 'the reader misses the committed write',
    decidedBy: ['read x @', 'read x @'],
  },

  'commit-wait': {
    question:
      'A client is told that its write has committed. Then another client, whose clock is a little slow, begins to read. Does it see the write?',
    // Without promises ahead of the clock, the timestamp is TT.now().latest, as in the lecture.
    system: spannerWith({ promiseAheadMs: 0 }),
    topology: rack,
    async play(stage) {
      return (await seesConfirmedWrite(stage)) ? 'yes: it reads the new value' : 'no: it reads the old value';
    },
    answer: 'yes: it reads the new value',
    plantedBug: 'T01',
    anomaly: 'no: it reads the old value',
    decidedBy: ['commit wait of', 'commit wait of'],
  },

  'seen-too-early': {
    question:
      'A replica has a new value whose timestamp is a few milliseconds in the future. A reader with a fast clock asks for it, and then one with a slow clock. Can the first see the new value, and the second the old?',
    async play(stage) {
      const [slow, writer, fast] = (await clientsAtLeader(stage)) as [SimNode, SimNode, SimNode];
      nameParties(stage, { 'fast clock': fast, 'slow clock': slow });
      await stage.write(writer, 'x', 'old');
      void stage.write(writer, 'x', 'new');
      // The picture begins with the first read whose timestamp reaches that of the write.
      do stage.begin();
      while ((await stage.read(fast, 'x')).x !== 'new');
      const { x } = await stage.read(slow, 'x');
      return x === 'new' ? 'no: the later reader sees the new value, too' : 'yes: the later reader sees the old value';
    },
    answer: 'no: the later reader sees the new value, too',
    rule: 'nobody sees a value before its timestamp has certainly passed (lecture 13, commit wait)',
    bug: 'A replica shows a version as soon as it has it.',
    patches: inFile('spanner/snapshot-reader.ts', {
      remove: 'await this.#trueTime.untilAfter(Math.max(...versions.map((version) => version?.ts ?? 0)));',
    }),
    anomaly: 'yes: the later reader sees the old value',
    decidedBy: ['has waited until', 'though TT.now()'],
  },

  'slow-leader-clock': {
    question:
      'x = 1 is committed, and its leader crashes. The clock of the next leader is ten seconds slow. It writes x = 2. What is x when both timestamps have long passed?',
    async play(stage) {
      const client = stage.clientAt('us-east');
      nameParties(stage, { client });
      await stage.write(client, 'x', '1');
      const leader = await leaderOf(stage, 'x');
      for (const node of replicasOf(stage, 'x')) stage.setClock(node, 1, -CLOCK_BEHIND_MS);
      stage.crash(leader);
      await stage.write(client, 'x', '2');
      await stage.sleep(2 * CLOCK_BEHIND_MS);
      return `x = ${(await stage.read(client, 'x')).x}`;
    },
    answer: 'x = 2',
    rule: 'leaders send writes in timestamp order, also after those of earlier leaders (lecture 13, safe time)',
    bug: 'A new leader chooses timestamps by its clock alone, and not above those in its log.',
    patches: inFile('spanner/leader.ts', {
      find: 'Math.max(atLeast, this.#lastTs + STEP_MS, this.state.lastTs + STEP_MS)',
      replace: 'Math.max(atLeast, this.#lastTs + STEP_MS)',
    }),
    anomaly: 'x = 1',
    decidedBy: [/commits @\d+; TT.now.. = .-/, /commits @\d+; TT.now.. = .-/],
  },

  'clock-interval': {
    question:
      'In one rack, with clocks that are accurate to 1 ms, a Spanner write takes 2 ms. What if Google had no GPS and atomic clocks, so that a clock may be wrong by 100 ms?',
    whatIf: true,
    system: spannerWith({ uncertaintyMs: 1, promiseAheadMs: 0 }),
    topology: rack,
    async play(stage) {
      const client = stage.clientAt('rack');
      nameParties(stage, { client });
      const beganMs = stage.world.nowMs;
      const WRITES_IN_TURN = 10;
      for (let i = 0; i < WRITES_IN_TURN; i++) {
        stage.begin();
        await stage.write(client, 'x', String(i));
      }
      const eachMs = (stage.world.nowMs - beganMs) / WRITES_IN_TURN;
      return `a write takes ${Math.round(eachMs)} ms`;
    },
    answer: 'a write takes 2 ms',
    rule: 'accurate (small interval) time minimizes the delays of commit wait (lecture 13)',
    bug: 'Clocks are set over the internet, and may be wrong by 100 ms.',
    playedOn: spannerWith({ uncertaintyMs: 100, promiseAheadMs: 0 }),
    anomaly: 'a write takes 200 ms',
    decidedBy: ['commit wait of', 'commit wait of'],
  },
});
