import { known } from '../../base/assert.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { farm } from '../compare/systems/farm.ts';
import { rack } from '../compare/topology.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import { askedAbout, inFile } from '../question.ts';
import type { Stage } from '../stage.ts';

/** Time after which LOCK is in the primary's log, and the coordinator does not know it yet, ms. */
const LOCKED_MS = 0.006;

/** A key whose region has machine 3 for its primary, and machines 4 and 5 for its backups. */
const KEY = 'x';

/** The replicas of {@link KEY}, the primary first. */
function replicasOf({ system }: Stage): [primary: SimNode, ...backups: SimNode[]] {
  return system.servers.slice(3, 6) as [SimNode, ...SimNode[]];
}

/** Lets nodes crash, and with them all messages that they have just sent. */
function crashWithMessages(stage: Stage, ...nodes: readonly SimNode[]): void {
  stage.partition(nodes);
  stage.crash(...nodes);
}

type Clients = [SimNode, SimNode, SimNode];

/** Gives the first clients these names. */
function nameClients(stage: Stage, names: readonly string[]): Clients {
  const clients = stage.system.clients as Clients;
  for (const [i, name] of names.entries()) stage.name({ [name]: known(clients[i], 'client') });
  return clients;
}

/** Names the clients, and the replicas of x with the configuration manager CM. */
function nameReplicas(stage: Stage, ...names: string[]): Clients {
  const clients = nameClients(stage, names);
  const [primary, ...backups] = replicasOf(stage);
  stage.name({ primary, backups, CM: stage.node('manager') });
  return clients;
}

/** Names the clients, and the primaries of x and y. */
function namePrimaries(stage: Stage, ...names: string[]): Clients {
  const clients = nameClients(stage, names);
  stage.name({ 'x’s primary': stage.node('machine 3'), 'y’s primary': stage.node('machine 4') });
  // The results of the clients' reads say enough.
  stage.leaveOut(/^(RDMA read|read \w+$|write \w+ = \w+$)/);
  // The primary of y is a backup of x, too. The lecture leaves replication aside at this point.
  stage.leaveOut(/^(COMMIT-BACKUP|TRUNCATE|y’s primary: x )/);
  return clients;
}

/** Sets keys to 0, and begins the picture. */
async function beginWithZeros(stage: Stage, client: SimNode, ...keys: string[]): Promise<void> {
  for (const key of keys) await stage.write(client, key, '0');
  await stage.sleep(1);
  stage.begin();
}

export const FARM_QUESTIONS = askedAbout(farm, rack, {
  'in-step': {
    question: 'x is 0. T1 and T2 both do x = x + 1, in lockstep. How many are told “committed”, and what is x?',
    async play(stage) {
      const [one, two, reader] = namePrimaries(stage, 'T1', 'T2', 'reader');
      await beginWithZeros(stage, reader, 'x');
      const hands = [new ManualTransaction(stage, one), new ManualTransaction(stage, two)];
      await Promise.all(hands.map((hand) => hand.increment('x')));
      const committed = (await Promise.all(hands.map((hand) => hand.commit()))).filter(Boolean).length;
      const { x } = await stage.read(reader, 'x');
      return `${committed} told “committed”, x = ${Number(x ?? 0)}`;
    },
    answer: '1 told “committed”, x = 1',
    plantedBug: 'F05',
    anomaly: '2 told “committed”, x = 1',
    decidedBy: ['LOCK refused', 'T2: LOCK granted'],
  },

  'version-changed': {
    question:
      'x is 0, and T2 reads it, to add 1. Then T1 does all of x = x + 1, and releases the lock. Now T2 wants to lock x. Does T2 commit?',
    async play(stage) {
      const [one, two, reader] = namePrimaries(stage, 'T1', 'T2', 'reader');
      await beginWithZeros(stage, reader, 'x');
      const [t1, t2] = [new ManualTransaction(stage, one), new ManualTransaction(stage, two)];
      await t2.increment('x');
      await t1.increment('x');
      await t1.commit();
      const isCommitted = await t2.commit();
      const { x } = await stage.read(reader, 'x');
      return `${isCommitted ? 'yes' : 'no, it aborts'}, and x = ${Number(x ?? 0)}`;
    },
    answer: 'no, it aborts, and x = 1',
    rule: 'LOCK is refused if the version is not the one that the transaction has read (lecture 14, LOCK)',
    bug: 'A primary looks at the lock, and not at the version.',
    patches: inFile(
      'farm/machine.ts',
      {
        find: 'return (object.lock === null || object.lock === tx) && object.version === version;',
        replace: 'return object.lock === null || object.lock === tx || version < 0;',
      },
      {
        find: 'writes.filter(({ address, version }) => this.#objectAt(address).version <= version);',
        replace: 'writes;',
      },
    ),
    anomaly: 'yes, and x = 1',
    decidedBy: ['LOCK refused', 'T2: LOCK granted'],
  },

  validate: {
    question: 'x and y are 0. T1: if x is 0, then y = 1. T2: if y is 0, then x = 1. Can both be 1 in the end?',
    async play(stage) {
      const [one, two, reader] = namePrimaries(stage, 'T1', 'T2', 'reader');
      await beginWithZeros(stage, reader, 'x', 'y');
      const run = async (client: SimNode, reads: string, writes: string) => {
        const hand = new ManualTransaction(stage, client);
        if ((await hand.read(reads)) === '0') await hand.write(writes, '1');
        await stage.sleep(0.05);
        return hand.commit();
      };
      await Promise.all([run(one, 'x', 'y'), run(two, 'y', 'x')]);
      const { x, y } = await stage.read(reader, 'x', 'y');
      return x === '1' && y === '1' ? 'yes: x = 1 and y = 1' : 'no: at most one of them is 1';
    },
    answer: 'no: at most one of them is 1',
    plantedBug: 'F01',
    anomaly: 'yes: x = 1 and y = 1',
    decidedBy: ['now locked', 'COMMIT-PRIMARY'],
  },

  'read-only': {
    question:
      'x is 1 and y is 0. A transaction only reads, x and then y, without locks. In between, another one moves 1 from x to y. What does the reader get?',
    async play(stage) {
      const [writer, reader] = namePrimaries(stage, 'writer', 'reader');
      const hand = new ManualTransaction(stage, reader);
      await stage.request(writer, { op: 'write', key: 'x', value: '1' }, { op: 'write', key: 'y', value: '0' });
      await stage.sleep(1);
      stage.begin();
      const x = await hand.read('x');
      await stage.request(writer, { op: 'write', key: 'x', value: '0' }, { op: 'write', key: 'y', value: '1' });
      const y = await hand.read('y');
      return (await hand.commit()) ? `x = ${x} and y = ${y}, as if there were 2` : 'an abort: it has to read again';
    },
    answer: 'an abort: it has to read again',
    rule: 'the versions of all objects that were read are fetched once more before the commit (lecture 14, VALIDATE)',
    bug: 'Transactions that only read are not validated.',
    patches: inFile('farm/transaction.ts', {
      find: 'return reads.size === 1 || this.#coordinator.areUnchanged(reads);',
      replace: 'return true;',
    }),
    anomaly: 'x = 1 and y = 1, as if there were 2',
    decidedBy: ['VALIDATE x', 'reader: commit → committed'],
  },

  aborted: {
    question:
      'FaRM transaction T1 has locked y to write it, and then finds that x, which it has read, has changed. What becomes of T1, and of y?',
    async play(stage) {
      const [one, two, reader] = namePrimaries(stage, 'T1', 'T2', 'reader');
      const hand = new ManualTransaction(stage, one);
      await hand.read('x');
      await hand.write('y', 'from the aborted one');
      await stage.write(two, 'x', 'changed');
      const isCommitted = await hand.commit();
      const { y } = await stage.read(reader, 'y');
      return `T1 is ${isCommitted ? 'committed' : 'aborted'}, y is ${y ?? 'as before'}`;
    },
    answer: 'T1 is aborted, y is as before',
    plantedBug: 'F06',
    anomaly: 'T1 is aborted, y is from the aborted one',
    decidedBy: ['gone: y locked', 'y’s primary: y = from'],
  },

  'primary-crashes': {
    question:
      'A client was told that its transaction has committed. Then the primary crashes, for good. Is the write still there?',
    async play(stage) {
      const [writer, reader] = nameReplicas(stage, 'TC', 'reader');
      await stage.write(writer, KEY, 'value');
      stage.crash(replicasOf(stage)[0]);
      await stage.sleep(100);
      return (await stage.read(reader, KEY))[KEY] === 'value' ? 'yes: the write is there' : 'no: the write is lost';
    },
    answer: 'yes: the write is there',
    plantedBug: 'F04',
    anomaly: 'no: the write is lost',
    decidedBy: ['COMMIT-BACKUP x', 'TC → primary: COMMIT-PRIMARY'],
  },

  'old-write': {
    question:
      'FaRM’s backups receive a write in their logs, which are later truncated. The primary crashes long after that. Where is the write?',
    async play(stage) {
      const [writer, reader] = nameReplicas(stage, 'TC', 'reader');
      await stage.write(writer, KEY, 'value');
      await stage.sleep(100);
      stage.crash(replicasOf(stage)[0]);
      await stage.sleep(100);
      return (await stage.read(reader, KEY))[KEY] === 'value' ? 'in the memory of the backups' : 'nowhere';
    },
    answer: 'in the memory of the backups',
    rule: 'a backup installs the writes of a record before the record is truncated (paper, section 4, figure 4)',
    bug: 'A backup truncates its log, and leaves its copy of the objects as it was.',
    patches: inFile('farm/machine.ts', { remove: 'this.#write(progress.backupWrites);' }),
    anomaly: 'nowhere',
    decidedBy: ['backups: x = value', 'backups: TRUNCATE'],
  },

  'yes-too-early': {
    question:
      'The coordinator tells its application “committed”. At that moment, it crashes together with all backups. Is the write still there?',
    async play(stage) {
      const [writer, reader] = nameReplicas(stage, 'TC', 'reader');
      await stage.write(writer, KEY, 'value');
      crashWithMessages(stage, writer, ...replicasOf(stage).slice(1));
      await stage.sleep(100);
      return (await stage.read(reader, KEY))[KEY] === 'value'
        ? 'yes, the primary knows'
        : 'no, though it was confirmed';
    },
    answer: 'yes, the primary knows',
    rule: 'the coordinator says “yes” when one COMMIT-PRIMARY is safe in a primary’s log (lecture 14, fault tolerance)',
    bug: 'The coordinator says “yes” as soon as the backups have the writes.',
    patches: inFile('farm/commit.ts', { remove: 'await Promise.any(primaries);' }),
    anomaly: 'no, though it was confirmed',
    decidedBy: ['the log has COMMIT-PRIMARY', 'the log has LOCK'],
  },

  'primary-and-coordinator': {
    question:
      'In FaRM, only the primary has been told to commit a transaction. It crashes together with the coordinator, just after the coordinator has said “committed”. What do the backups do?',
    async play(stage) {
      const [writer, reader] = nameReplicas(stage, 'TC', 'reader');
      await stage.write(writer, KEY, 'value');
      crashWithMessages(stage, writer, replicasOf(stage)[0]);
      await stage.sleep(100);
      return (await stage.read(reader, KEY))[KEY] === 'value' ? 'they complete the transaction' : 'they drop the write';
    },
    answer: 'they complete the transaction',
    rule: 'a COMMIT-BACKUP in the log is evidence that the coordinator decided to commit (lecture 14, fault tolerance)',
    bug: 'Recovery commits only what a primary was told to commit.',
    patches: inFile('farm/recovery.ts', {
      find: "return votes.includes('commit-backup') && votes.every((vote) => vote === 'commit-backup' || vote === 'lock');",
      replace: 'return false;',
    }),
    anomaly: 'they drop the write',
    decidedBy: ['recovery: commit', 'recovery: abort'],
  },

  'crash-after-lock': {
    question:
      'A transaction has all its locks. Its coordinator crashes before it could see that something it read has changed. Does recovery commit?',
    async play(stage) {
      const [one, two, reader] = nameReplicas(stage, 'T1', 'T2', 'reader');
      const hand = new ManualTransaction(stage, one);
      await hand.read('y');
      await hand.write(KEY, 'based on an old y');
      await stage.write(two, 'y', 'changed');
      stage.begin();
      void hand.commit();
      await stage.sleep(LOCKED_MS);
      stage.crash(one);
      await stage.sleep(100);
      return (await stage.read(reader, KEY))[KEY] === null ? 'no, it aborts' : 'yes, with a write that should not be';
    },
    answer: 'no, it aborts',
    rule: 'a complete set of LOCK records does not tell that the transaction committed: maybe VALIDATE failed (lecture 14, fault tolerance)',
    bug: 'Recovery commits whatever is locked everywhere.',
    patches: inFile('farm/recovery.ts', {
      find: "return votes.includes('commit-backup') && votes",
      replace: 'return votes',
    }),
    anomaly: 'yes, with a write that should not be',
    decidedBy: ['recovery: abort', 'recovery: commit'],
  },

  'locked-for-ever': {
    question: 'A coordinator crashes while it holds the lock on x, and never comes back. Is x locked forever?',
    async play(stage) {
      const [one, two] = nameReplicas(stage, 'T1', 'T2');
      const hand = new ManualTransaction(stage, one);
      await hand.write(KEY, 'never committed');
      void hand.commit();
      await stage.sleep(LOCKED_MS);
      stage.crash(one);
      await stage.sleep(100);
      const written = stage.write(two, KEY, 'value').then(({ status }) => status);
      const outcome = await Promise.race([written, stage.sleep(5_000)]);
      return outcome === 'done' ? 'no: recovery ends the transaction' : 'yes: nobody can write it any more';
    },
    answer: 'no: recovery ends the transaction',
    rule: 'recovery decides every transaction whose coordinator has failed (paper, section 5.3)',
    bug: 'Recovery looks only at the regions that have lost a replica.',
    patches: inFile('farm/configuration-manager.ts', { remove: '      !this.#members.has(coordinatorOf(tx)) ||\n' }),
    anomaly: 'yes: nobody can write it any more',
    decidedBy: ['recovery: abort', 'the log has LOCK'],
  },

  'old-primary': {
    question:
      'A FaRM client and a primary are cut off together. The others choose a new primary, and write a new value. One-sided reads bypass the server’s CPU: what does the client read?',
    async play(stage) {
      const [writer, stranded] = nameReplicas(stage, 'TC', 'client');
      await stage.write(writer, KEY, 'old');
      stage.begin();
      stage.partition([stranded, replicasOf(stage)[0]]);
      await stage.sleep(100);
      await stage.write(writer, KEY, 'new');
      const reading = stage.read(stranded, KEY).then((seen) => seen[KEY]);
      const seen = await Promise.race([reading, stage.sleep(100)]);
      return seen === undefined ? 'nothing, until it is back' : `the ${seen} value`;
    },
    answer: 'nothing, until it is back',
    rule: 'a machine whose lease has expired touches nothing any more (paper, section 5.2, precise membership)',
    bug: 'Clients read without looking at their lease.',
    patches: inFile('farm/coordinator.ts', {
      find: 'if (this.#lease.isValid) return object',
      replace: 'if (this.#lease !== undefined) return object',
    }),
    anomaly: 'the old value',
    decidedBy: ['has no lease', 'client → primary: RDMA read x'],
  },

  'power-failure': {
    question:
      'FaRM confirms a write when it is in the RAM of three machines, and on no disk. Then the power fails, for all of them at once. What is left?',
    async play(stage) {
      const [writer, reader] = nameReplicas(stage, 'TC', 'reader');
      await stage.write(writer, 'x', 'value');
      await stage.sleep(100);
      stage.leaveOut(/crashes$|restarts$|^gone|lease/);
      stage.note('the power fails for all machines, and returns a minute later');
      stage.crash(...stage.world.nodes);
      await stage.sleep(60_000);
      stage.restart(...stage.world.nodes);
      await stage.write(reader, 'y', 'another value');
      stage.leaveOut(/^\w+: y |^[\w -]+ y\b/);
      return (await stage.read(reader, 'x')).x === 'value'
        ? 'the confirmed write is still there'
        : 'the confirmed write is gone';
    },
    answer: 'the confirmed write is still there',
    rule: 'on re-start, FaRM reads the memory image that batteries let it save (lecture 14, NVRAM)',
    bug: 'Memory is ordinary RAM: after a power failure it is empty.',
    patches: inFile('farm/machine.ts', {
      find: 'const { cells, logs } = await this.#readMemory();\n    for (const [name, cell] of cells) {',
      replace:
        "const { cells, logs } = await this.#readMemory();\n    this.#runtime.observe('rdma.store', cells.map(([name]) => [name, null]));\n    for (const [name, cell] of [] as Cell[]) {",
    }),
    anomaly: 'the confirmed write is gone',
    decidedBy: ['primary: after the restart', 'primary: after the restart'],
  },
});
