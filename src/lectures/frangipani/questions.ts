import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { frangipani } from '../compare/systems/frangipani.ts';
import { datacenter, rack } from '../compare/topology.ts';
import { askedAbout, inFile, type RuleOff } from '../question.ts';
import type { Stage } from '../stage.ts';

const LOG_WRITTEN_AT_ONCE: RuleOff = {
  rule: 'the log is written when a lock is revoked, or for an fsync (lecture 12: why delay writing the log?)',
  bug: 'The log is written after every operation.',
  patches: inFile('frangipani/workstation.ts', { find: 'if (isDurable) await', replace: 'if (mount) await' }),
};

/** Time after which a lock server takes a silent workstation for dead, with some time to spare, ms. */
const LEASE_OVER_MS = 3_000;

function workstationsOf(stage: Stage): [ws1: SimNode, ws2: SimNode, ws3: SimNode, ws4: SimNode] {
  const [WS1, WS2, WS3, WS4] = stage.system.clients as [SimNode, SimNode, SimNode, SimNode];
  stage.name({ WS1, LS: stage.running('lock-server'), Petal: stage.running('petal'), WS2, WS3, WS4 });
  return [WS1, WS2, WS3, WS4];
}

/** The names in a directory as `ls` prints them. */
async function ls(stage: Stage, workstation: SimNode, path: string): Promise<string> {
  const names = await stage.call<string[] | null>(workstation, 'list', path);
  return names?.join(', ') || 'nothing';
}

/** The result of a call, or `no answer` when others would long have gone on. */
function inTime(stage: Stage, seen: Promise<string>): Promise<string> {
  return Promise.race([seen, stage.sleep(5_000).then(() => 'no answer')]);
}

/** Lets nothing of a workstation reach a pair of Petal's servers any more. */
function cutFromPair(stage: Stage, workstation: SimNode, pair: number): void {
  stage.cut({ from: workstation, to: [`petal ${pair}a`, `petal ${pair}b`].map((name) => stage.node(name)) });
}

/** Gives the first servers of Petal's pairs a lane, and the second ones another. */
function namePetalServers(stage: Stage): void {
  const side = (letter: string) => [stage.node(`petal 0${letter}`), stage.node(`petal 1${letter}`)];
  stage.name({ S1: side('a'), S2: side('b') });
}

/**
 * Gives a workstation the next session. A session's number decides which pair of Petal has its log and its files, and the
 * first numbers go to whoever finds the lock servers' leader first.
 */
async function remount(stage: Stage, workstation: SimNode): Promise<void> {
  stage.restart(workstation);
  await stage.call(workstation, 'list', '/');
}

/** Time in which the first `count` workstations have each edited a file ten times, ms. */
async function timeToEditFiles(stage: Stage, count: number): Promise<number> {
  const startMs = stage.world.nowMs;
  await Promise.all(
    stage.system.clients.slice(0, count).map(async (workstation, i) => {
      for (let edit = 0; edit < 10; edit++) {
        await stage.sleep(1);
        await stage.call(workstation, 'write', `/file-${i}`, 'text');
      }
    }),
  );
  return stage.world.nowMs - startMs;
}

export const FRANGIPANI_QUESTIONS = askedAbout(frangipani, datacenter, {
  'cat-grades': {
    question: 'WS1 creates and writes /grades, in its cache. WS2 runs “cat /grades”. Does it see what WS1 has written?',
    async play(stage) {
      const [ws1, ws2] = workstationsOf(stage);
      await stage.call(ws1, 'create', '/grades');
      stage.begin();
      await stage.call(ws1, 'write', '/grades', 'A');
      const found = (await stage.call<string | null>(ws2, 'read', '/grades')) ?? 'no such file';
      return found === 'A' ? `yes: WS2 reads the grade ${found}` : `no: WS2 finds ${found}`;
    },
    answer: 'yes: WS2 reads the grade A',
    plantedBug: 'FP01',
    anomaly: 'no: WS2 finds no such file',
    decidedBy: ['WS1 → Petal: write entries', 'WS1 → LS: release'],
  },

  'two-readers': {
    question:
      'Workstations WS1 and WS2 read the same file again and again. Does each read take the file’s lock away from the other?',
    async play(stage) {
      const [ws1, ws2] = workstationsOf(stage);
      await stage.call(ws1, 'create', '/f');
      for (const each of [ws1, ws2, ws1, ws2]) await stage.call(each, 'read', '/f');
      const startMs = stage.world.nowMs;
      stage.begin();
      for (const each of [ws1, ws2, ws1, ws2]) await stage.call(each, 'read', '/f');
      return stage.world.nowMs - startMs < 0.01 ? 'no, both have a copy' : 'yes, every read waits for the lock';
    },
    answer: 'no, both have a copy',
    rule: 'there are shared read locks as well as exclusive write locks (lecture 12, coherence optimizations)',
    bug: 'All locks are exclusive.',
    patches: inFile('frangipani/transaction.ts', {
      find: 'clerk.acquire(lock, mode)',
      replace: "clerk.acquire(lock, mode && 'exclusive')",
    }),
    anomaly: 'yes, every read waits for the lock',
    decidedBy: ['WS1: read(/f) →', 'LS → WS2: revoke(/)'],
  },

  'two-creates': {
    question:
      'WS1 creates /a and WS2 creates /b, at the same time in the same directory. Does one overwrite the other’s change?',
    async play(stage) {
      const [ws1, ws2, ws3] = workstationsOf(stage);
      await Promise.all([stage.call(ws1, 'create', '/a'), stage.call(ws2, 'create', '/b')]);
      for (const workstation of [ws2, ws1]) await stage.call(workstation, 'sync');
      const found = await ls(stage, ws3, '/');
      return found === 'a, b' ? `no: the directory has ${found}` : `yes: the directory has only ${found}`;
    },
    answer: 'no: the directory has a, b',
    rule: 'a workstation has locks on everything that an operation changes (lecture 12, atomicity)',
    bug: 'Two workstations may change a directory at the same time.',
    patches: inFile('frangipani/transaction.ts', {
      find: "this.#need(address, 'exclusive');\n    this.metadata",
      replace: "this.#need(address, 'shared');\n    this.metadata",
    }),
    anomaly: 'yes: the directory has only b',
    decidedBy: ['revoke(/)', 'WS1: / [a] (dirty)'],
  },

  'half-a-create': {
    question:
      'WS1 crashes while it writes a new file to Petal: the directory has the name, but there is no i-node yet. Does WS2 see the mess?',
    async play(stage) {
      const [ws1, ws2] = workstationsOf(stage);
      await remount(stage, ws1);
      for (const name of ['/a', '/b', '/c']) await stage.call(ws1, 'create', name);
      stage.begin();
      await stage.call(ws1, 'fsync', '/a');
      cutFromPair(stage, ws1, 0);
      const seen = ls(stage, ws2, '/');
      await stage.sleep(50);
      stage.crash(ws1);
      return (await seen).includes('?') ? 'yes, a name without a file' : 'no, every name has its file';
    },
    answer: 'no, every name has its file',
    rule: 'before the blocks of an operation, the log is written to Petal (lecture 12, crash recovery)',
    bug: 'Workstations write no log.',
    patches: inFile('frangipani/write-back-cache.ts', {
      find: 'if (records.length > this.#logged)',
      replace: 'if (this.#logged > records.length)',
    }),
    anomaly: 'yes, a name without a file',
    decidedBy: ['WS2 → Petal: write inode', 'b?'],
  },

  'half-a-rename': {
    question:
      'WS1 moves a file from /old to /new, and crashes when one of the two directories is in Petal. Where is the file: in both, in one, in neither?',
    async play(stage) {
      const [ws1, ws2] = workstationsOf(stage);
      await remount(stage, ws1);
      for (const directory of ['/old', '/new']) await stage.call(ws1, 'mkdir', directory);
      await stage.call(ws1, 'create', '/old/f');
      await ls(stage, ws2, '/old');
      await stage.call(ws1, 'rename', '/old/f', '/new/f');
      stage.begin();
      cutFromPair(stage, ws1, 1);
      const seen = ls(stage, ws2, '/old');
      await stage.sleep(50);
      stage.crash(ws1);
      const found = `/old: ${await seen}; /new: ${await ls(stage, ws2, '/new')}`;
      return found === '/old: nothing; /new: f' ? `in one (${found})` : `in neither (${found})`;
    },
    answer: 'in one (/old: nothing; /new: f)',
    rule: 'the log comes first, then the blocks (lecture 12: why must the log be written before?)',
    bug: 'Blocks are written to Petal before the log.',
    patches: inFile('frangipani/write-back-cache.ts', {
      find: 'if (records.length > this.#logged) await this.#writeLog(records);\n      await this.#writeBlocks(dirty);',
      replace:
        'await this.#writeBlocks(dirty);\n      if (records.length > this.#logged) await this.#writeLog(records);',
    }),
    anomaly: 'in neither (/old: nothing; /new: nothing)',
    decidedBy: ['WS2 → Petal: write entries', 'WS1 → Petal: write entries'],
  },

  'until-it-reboots': {
    question:
      'WS1 has crashed with a lock, and its user has gone home. What if the lock server waited for WS1 to come back? WS2 needs the lock.',
    whatIf: true,
    async play(stage) {
      const [ws1, ws2] = workstationsOf(stage);
      await stage.call(ws1, 'create', '/f');
      await stage.call(ws1, 'fsync', '/f');
      stage.begin();
      stage.crash(ws1);
      const startMs = stage.world.nowMs;
      const seen = await inTime(stage, ls(stage, ws2, '/'));
      const waitedS = Math.round((stage.world.nowMs - startMs) / 1_000);
      return seen === 'no answer' ? 'WS2 hangs for as long as WS1 is down' : `WS2 goes on after ${waitedS} s`;
    },
    answer: 'WS2 goes on after 2 s',
    rule: 'the lock server times out, and tells another workstation to recover the dead one (lecture 12, crash recovery)',
    bug: 'The lock server waits for the owner of a lock.',
    patches: inFile('frangipani/lock-server.ts', {
      find: 'if (!this.#isLeaseOver(session)) return false;',
      replace: 'if (owner !== undefined) return false;',
    }),
    anomaly: 'WS2 hangs for as long as WS1 is down',
    decidedBy: ['recover from the log', 'revoke(/) (lost)'],
  },

  'dead-owner': {
    question:
      'WS1 has created the file f and called fsync. It crashes while it holds the lock of the directory. What if the lock server just gave the lock to WS2, which lists the directory?',
    whatIf: true,
    async play(stage) {
      const [ws1, ws2] = workstationsOf(stage);
      await stage.call(ws1, 'create', '/f');
      stage.begin();
      await stage.call(ws1, 'fsync', '/f');
      stage.crash(ws1);
      return `WS2 sees ${await ls(stage, ws2, '/')}`;
    },
    answer: 'WS2 sees f',
    plantedBug: 'FP02',
    anomaly: 'WS2 sees nothing',
    decidedBy: ['WS2 → Petal: write', 'LS → WS2: grant'],
  },

  'why-delay': {
    question:
      'WS1 creates and removes temporary files, in a directory of its own. What if it wrote its log to Petal after each operation?',
    whatIf: true,
    async play(stage) {
      const [ws1] = workstationsOf(stage);
      await stage.call(ws1, 'mkdir', '/mine');
      await stage.call(ws1, 'create', '/mine/temporary');
      await stage.call(ws1, 'remove', '/mine/temporary');
      const startMs = stage.world.nowMs;
      stage.begin();
      for (let i = 0; i < 50; i++) {
        await stage.call(ws1, 'create', '/mine/temporary');
        await stage.call(ws1, 'remove', '/mine/temporary');
      }
      return stage.world.nowMs - startMs < 0.01
        ? 'no operation waits for a message'
        : 'every operation waits for Petal';
    },
    answer: 'no operation waits for a message',
    ...LOG_WRITTEN_AT_ONCE,
    anomaly: 'every operation waits for Petal',
    decidedBy: ['dir [temporary] (dirty)', 'write log'],
  },

  'unwritten-log': {
    question: 'WS1 creates the file f, and crashes before it has written its log to Petal. Does WS2 find the file?',
    async play(stage) {
      const [ws1, ws2] = workstationsOf(stage);
      await stage.call(ws1, 'create', '/f');
      stage.crash(ws1);
      const names = await ls(stage, ws2, '/');
      return names === 'nothing' ? 'no: the create is lost as a whole' : `yes: WS2 sees ${names}`;
    },
    answer: 'no: the create is lost as a whole',
    ...LOG_WRITTEN_AT_ONCE,
    anomaly: 'yes: WS2 sees f',
    decidedBy: ['WS1: crashes', 'write log'],
  },

  'delete-create-recover': {
    question:
      'WS1 deletes d/f. WS2 creates d/f. WS1 crashes, and WS3 recovers it from its log. Does recovery delete the new file?',
    async play(stage) {
      const [ws1, ws2, ws3, ws4] = workstationsOf(stage);
      await stage.call(ws1, 'mkdir', '/d');
      await stage.call(ws1, 'create', '/d/f');
      await stage.call(ws1, 'remove', '/d/f');
      await stage.call(ws1, 'fsync', '/d');
      await stage.call(ws2, 'create', '/d/f');
      await ls(stage, ws3, '/d');
      await stage.call(ws1, 'mkdir', '/mine');
      stage.begin();
      stage.crash(ws1);
      await ls(stage, ws3, '/');
      const found = `/d has ${await ls(stage, ws4, '/d')}`;
      return found === '/d has f' ? `no: ${found}` : `yes: ${found}`;
    },
    answer: 'no: /d has f',
    plantedBug: 'FP03',
    anomaly: 'yes: /d has nothing',
    decidedBy: ['WS3 → LS: recovered', /WS3 → Petal: .*dir \[\]/],
  },

  'lock-for-recovery': {
    question:
      'Workstation WS1 has died holding a directory’s lock, and WS2 replays WS1’s log. What if WS2 acquired that lock first, as for any other write?',
    whatIf: true,
    async play(stage) {
      const [ws1, ws2] = workstationsOf(stage);
      await stage.call(ws1, 'create', '/f');
      await stage.call(ws1, 'fsync', '/f');
      stage.begin();
      stage.crash(ws1);
      const found = await inTime(stage, ls(stage, ws2, '/'));
      return found === 'f' ? `recovery ends, and WS2 sees the file ${found}` : `deadlock: WS2 gets ${found}`;
    },
    answer: 'recovery ends, and WS2 sees the file f',
    rule: 'recovery takes no locks: if a block has the version from before the operation, the dead workstation still has its lock (lecture 12)',
    bug: 'Before a workstation recovers a log, it asks for locks that are released only after the recovery.',
    patches: inFile('frangipani/workstation.ts', {
      find: 'await recover(',
      replace: "await this.clerk.acquire('file 0', 'exclusive');\n    await recover(",
    }),
    anomaly: 'deadlock: WS2 gets no answer',
    decidedBy: ['WS2 → Petal: write', 'WS2 → LS: request(/)'],
  },

  'careful-program': {
    question:
      'A program writes a new version of /data, calls fsync, and then creates /ready. Its workstation crashes after WS2 has seen /ready. Is the data there?',
    async play(stage) {
      const [ws1, ws2] = workstationsOf(stage);
      await stage.call(ws1, 'create', '/data');
      await stage.call(ws1, 'write', '/data', 'the data');
      stage.begin();
      await stage.call(ws1, 'fsync', '/data');
      await stage.call(ws1, 'create', '/ready');
      await stage.call(ws2, 'read', '/ready');
      stage.crash(ws1);
      const found = (await stage.call<string>(ws2, 'read', '/data')) || 'an empty file';
      return found === 'the data' ? `yes: WS2 reads ${found}` : `no: WS2 finds ${found}`;
    },
    answer: 'yes: WS2 reads the data',
    plantedBug: 'FP04',
    anomaly: 'no: WS2 finds an empty file',
    decidedBy: ['write content', 'WS1: crashes'],
  },

  'cut-off': {
    question:
      'WS1 has a copy of /x, and is cut off for longer than its lease. WS2 changes /x. The network is back, and WS1 reads /x at once. What does it read?',
    async play(stage) {
      const [ws1, ws2] = workstationsOf(stage);
      await stage.call(ws1, 'create', '/x');
      await stage.call(ws1, 'write', '/x', 'old');
      await stage.call(ws2, 'read', '/x');
      await stage.call(ws1, 'read', '/x');
      stage.begin();
      stage.partition([ws1]);
      await stage.call(ws2, 'write', '/x', 'new');
      stage.connectAll();
      return `WS1 reads the ${(await stage.call<string>(ws1, 'read', '/x')) ?? 'no such file'} content`;
    },
    answer: 'WS1 reads the new content',
    rule: 'the owner of a lock cannot use it past its lease (lecture 12)',
    bug: 'A workstation uses its cached copies after its lease has expired.',
    patches: inFile('frangipani/transaction.ts', { remove: 'if (!clerk.isValid) await clerk.renewed();' }),
    anomaly: 'WS1 reads the old content',
    decidedBy: ['WS1: gone: / [x]', 'read(/x) → old'],
  },

  'late-write': {
    question:
      'Petal may accept writes of a workstation that has been declared dead. WS1’s write is delayed in the network until its lease has expired and WS2 has written the same file. Which content stays?',
    whatIf: true,
    async play(stage) {
      const [ws1, ws2, ws3] = workstationsOf(stage);
      await stage.call(ws1, 'create', '/x');
      await stage.call(ws1, 'write', '/x', 'empty');
      await stage.call(ws1, 'fsync', '/x');
      await stage.call(ws1, 'write', '/x', 'from WS1');
      stage.begin();
      for (const petal of stage.system.servers.slice(3)) stage.delay(ws1, petal, LEASE_OVER_MS + 500);
      void stage.call(ws1, 'fsync', '/x');
      await stage.sleep(10);
      for (const server of stage.system.servers.slice(0, 3)) stage.delay(ws1, server, 60_000);
      await stage.call(ws2, 'write', '/x', 'from WS2');
      await stage.call(ws2, 'fsync', '/x');
      await stage.sleep(2_000);
      return `the content ${(await stage.call<string>(ws3, 'read', '/x')) ?? 'no such file'} stays`;
    },
    answer: 'the content from WS2 stays',
    rule: 'our Petal rejects late writes, which it detects by their lease and their version (stricter than lecture 12, limitations)',
    bug: 'Petal accepts every write, as in the lecture.',
    patches: inFile(
      'petal/server.ts',
      { remove: "if (performance.now() > untilMs) return 'expired';" },
      { remove: 'if (block.version > (this.#blocks.get(address)?.version ?? 0)) ' },
    ),
    anomaly: 'the content from WS1 stays',
    decidedBy: ['lease is over', 'write content (late)'],
  },

  'own-files': {
    question:
      'Nine people use Frangipani, each for their own files. How much slower is their work than that of one person alone (Figure 5)?',
    // With several racks, the times would tell who is near the lock servers' leader, and not how busy that is.
    topology: rack,
    async play(stage) {
      const workstations = stage.system.clients;
      for (const [i, each] of workstations.entries()) await stage.call(each, 'create', `/file-${i}`);
      // The first edits fill the caches.
      await timeToEditFiles(stage, workstations.length);
      const aloneMs = await timeToEditFiles(stage, 1);
      workstationsOf(stage);
      stage.begin();
      const togetherMs = await timeToEditFiles(stage, workstations.length);
      return togetherMs < 1.2 * aloneMs
        ? 'it takes no longer'
        : `about ${Math.round(togetherMs / aloneMs)} times as long`;
    },
    answer: 'it takes no longer',
    rule: 'a workstation keeps a lock that it does not use, until somebody wants it (lecture 12, idle)',
    bug: 'Locks are given back after every operation.',
    patches: inFile('frangipani/lock-clerk.ts', {
      find: '--held.users === 0) held.onIdle?.();',
      replace:
        '--held.users === 0) {\n      held.onIdle?.();\n      void this.revoke({ session: this.#session, lock, grant: held.grant });\n    }',
    }),
    anomaly: 'about 2 times as long',
  },

  'petal-crashes': {
    question:
      'WS1 writes a file and calls fsync. Then it crashes for good, and so does S1, the primary of the Petal pair. Is the file’s content gone?',
    async play(stage) {
      const [ws1, ws2] = workstationsOf(stage);
      namePetalServers(stage);
      await stage.call(ws1, 'create', '/f');
      await stage.call(ws1, 'write', '/f', 'text');
      stage.begin();
      await stage.call(ws1, 'fsync', '/f');
      stage.crash(stage.node('petal 0a'), stage.node('petal 1a'), ws1);
      const found = (await stage.call<string>(ws2, 'read', '/f')) || 'nothing';
      return found === 'text' ? 'no: WS2 reads the whole file' : `yes: WS2 reads ${found}`;
    },
    answer: 'no: WS2 reads the whole file',
    plantedBug: 'FP05',
    anomaly: 'yes: WS2 reads nothing',
    decidedBy: ['copy blocks', 'S1: crashes'],
  },

  'petal-returns': {
    question:
      'S1 of a Petal pair fails, and S2 goes on alone. S1 restarts, and has missed many writes. Then S2 fails. Is everything there?',
    async play(stage) {
      const [ws1, ws2] = workstationsOf(stage);
      namePetalServers(stage);
      const [s1, s2] = ['a', 'b'].map((side) => [stage.node(`petal 0${side}`), stage.node(`petal 1${side}`)]);
      await stage.call(ws1, 'create', '/f');
      stage.begin();
      stage.crash(...(s1 as SimNode[]));
      await stage.call(ws1, 'write', '/f', 'text');
      await stage.call(ws1, 'fsync', '/f');
      stage.restart(...(s1 as SimNode[]));
      await stage.sleep(1_000);
      stage.crash(...(s2 as SimNode[]), ws1);
      const found = (await stage.call<string>(ws2, 'read', '/f')) || 'nothing';
      return found === 'text' ? 'yes: WS2 reads what S1 had missed' : `no: WS2 reads ${found}`;
    },
    answer: 'yes: WS2 reads what S1 had missed',
    rule: 'S2 remembers every block that it wrote alone, and S1 reads those (lecture 12, Petal details)',
    bug: 'A server that comes back takes part at once.',
    patches: inFile('petal/server.ts', { remove: 'await this.#share(this.#blocks.keys());' }),
    anomaly: 'no: WS2 reads nothing',
    decidedBy: ['S2 → S1: copy blocks', 'WS2: / []'],
  },

  'two-petal-primaries': {
    question:
      'The two servers of a Petal pair cannot reach each other. WS1 reaches only the first, WS2 only the second. WS1 writes /f. Does WS2 read its old content?',
    async play(stage) {
      const [ws1, ws2] = workstationsOf(stage);
      namePetalServers(stage);
      await stage.call(ws1, 'create', '/f');
      await stage.call(ws1, 'write', '/f', 'old');
      await stage.call(ws2, 'read', '/f');
      for (const pair of [0, 1]) {
        const [a, b] = [stage.node(`petal ${pair}a`), stage.node(`petal ${pair}b`)];
        stage.cutBothWays(a, b);
        stage.cut({ from: ws1, to: b });
        stage.cut({ from: ws2, to: a });
      }
      await stage.sleep(2_000);
      stage.begin();
      await stage.call(ws1, 'write', '/f', 'new');
      const found = await inTime(
        stage,
        stage.call<string>(ws2, 'read', '/f').then((text) => text || 'nothing'),
      );
      return found === 'no answer' ? `no: WS2 gets ${found}` : `yes: WS2 reads the ${found} content`;
    },
    answer: 'no: WS2 gets no answer',
    rule: 'Paxos or Raft agrees on one primary for each part of the disk (lecture 12)',
    bug: 'Every server that asks becomes the primary.',
    patches: inFile('frangipani/lock-table.ts', {
      find: 'if (next?.number === current.number + 1)',
      replace: 'if (next !== undefined)',
    }),
    anomaly: 'yes: WS2 reads the old content',
  },
});
