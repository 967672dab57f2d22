import { clock } from '../../harness/faults/node-faults.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { LectureSystem } from '../compare/system.ts';
import { gfs } from '../compare/systems/gfs.ts';
import { datacenter, rack } from '../compare/topology.ts';
import { askedAbout, inFile } from '../question.ts';
import type { Stage } from '../stage.ts';

const FILE = 'log';

/** The records that a client finds when it opens the file, in the order of the nearest replica, each once. */
async function recordsAt(stage: Stage, client: SimNode): Promise<string> {
  await stage.call(client, 'open', FILE);
  return told([...new Set(await stage.call<string[]>(client, 'read', FILE))]);
}

function told(records: readonly string[] = []): string {
  return records.length === 0 ? 'nothing' : records.join(', ');
}

/** The clients, and the chunkservers of the first chunk. s1 is its primary, and each stands in a rack of its own. */
type Cast = Record<'c1' | 'c2' | 's1' | 's2' | 's3', SimNode>;

/** Names the clients, the coordinator CO, and the chunkservers S1 to S4. C1 stands beside S1. */
function castOf(stage: Stage, rackOfC2 = 'rack-2'): Cast {
  const [c1, c2] = [stage.clientAt('rack-1'), stage.clientAt(rackOfC2)];
  const [s1, s2, s3, s4] = stage.running('chunkserver') as [SimNode, SimNode, SimNode, SimNode];
  stage.name({ C1: c1, C2: c2, S1: s1, S2: s2, S3: s3, S4: s4, CO: stage.node('coordinator') });
  return { c1, c2, s1, s2, s3 };
}

/** Lets C1 append the first record, and begins the picture. */
async function fileWith(stage: Stage, record: string, rackOfC2?: string): Promise<Cast> {
  const cast = castOf(stage, rackOfC2);
  await stage.call(cast.c1, 'append', FILE, record);
  stage.begin();
  return cast;
}

const twoReplicas: LectureSystem = {
  id: 'two-replicas',
  title: 'a storage service with two replicas',
  programs: { module: 'two-replicas' },
  deploy(deployment) {
    const options = { servers: deployment.nextIds(2) };
    const servers = ['S1', 'S2'].map((name) => deployment.add(name, 'server', options));
    return { servers, clients: deployment.addClients(4, () => options), warmUpMs: 1 };
  },
};

/** Time after which the first lease is over, ms. */
const LEASE_EXPIRED_MS = 5_000;

const withFastCoordinator: LectureSystem = {
  ...gfs,
  deploy(deployment, clients) {
    const coordinator = deployment.nextId;
    const deployed = gfs.deploy(deployment, clients);
    clock.inject({ kind: 'clock', node: coordinator, rate: 3 }, deployment.world);
    return deployed;
  },
};

export const GFS_QUESTIONS = askedAbout(gfs, datacenter, {
  'two-writers': {
    question:
      'What if clients sent every write to both replicas, and read at either? C1 writes x = 1 while C2 writes x = 2. Afterwards C3 reads at S1, and C4 at S2.',
    whatIf: true,
    system: twoReplicas,
    topology: rack,
    async play(stage) {
      const [c1, c2, c3, c4] = stage.system.clients as [SimNode, SimNode, SimNode, SimNode];
      const [s1, s2] = stage.system.servers as [SimNode, SimNode];
      stage.name({ C3: c3, C1: c1, S1: s1, S2: s2, C2: c2, C4: c4 });
      stage.delay(c1, s2, 5);
      stage.delay(c2, s1, 5);
      await Promise.all([stage.call(c1, 'write', 1), stage.call(c2, 'write', 2)]);
      return `C3 reads ${await stage.call(c3, 'read', 'S1')}, and C4 reads ${await stage.call(c4, 'read', 'S2')}`;
    },
    answer: 'C3 reads 2, and C4 reads 2',
    rule: 'a primary puts the writes into one order for all replicas (lecture 3)',
    bug: 'Clients send their writes to both replicas in parallel.',
    patches: inFile('two-replicas.ts', {
      find: "rpc(servers[0], 'Write', value)",
      replace: "Promise.all(servers.map((each) => rpc(each, 'Store', value)))",
    }),
    anomaly: 'C3 reads 2, and C4 reads 1',
    decidedBy: ['S1 → S2: Store', 'C1 → S2: Store (late)'],
  },

  'same-time': {
    question: 'Two clients append a record at exactly the same time. Do they overwrite each other’s records?',
    async play(stage) {
      const { c1, c2 } = await fileWith(stage, 'a');
      await stage.call(c2, 'append', FILE, 'b');
      stage.begin();
      await Promise.all([stage.call(c1, 'append', FILE, 'c'), stage.call(c2, 'append', FILE, 'd')]);
      const records = await recordsAt(stage, c1);
      return ['c', 'd'].every((record) => records.includes(record))
        ? 'no: both records are there'
        : 'yes: one record is gone';
    },
    answer: 'no: both records are there',
    rule: 'the primary picks the offset of every record (lecture 3, record append)',
    bug: 'The primary reserves an offset only after the others have written there, so it may assign it twice.',
    patches: inFile(
      'gfs/chunkserver.ts',
      { remove: 'this.#write(args);' },
      { find: "return 'appended';", replace: "return this.#write(args) ? 'appended' : 'failed';" },
    ),
    anomaly: 'yes: one record is gone',
    decidedBy: ['write at 45', 'write at 30 ⇒ [a b d]'],
  },

  'deaf-secondary': {
    question:
      'The secondary S3 does not hear the primary S1 any more. C1 appends b, and is told that this has succeeded. Then C2, whose nearest replica is S3, opens the file. Does C2 see b?',
    async play(stage) {
      const { c1, c2, s1: primary, s3: secondary } = await fileWith(stage, 'a', 'rack-3');
      stage.cut({ from: primary, to: secondary });
      await stage.call(c1, 'append', FILE, 'b');
      return (await recordsAt(stage, c2)).includes('b') ? 'yes: C2 sees b' : 'no: C2 misses b';
    },
    answer: 'yes: C2 sees b',
    plantedBug: 'W01',
    anomaly: 'no: C2 misses b',
    decidedBy: ['S1 → C1: failed', 'S1 → C1: appended'],
  },

  'how-often': {
    question:
      'A file has the record a. The secondary S3 misses the append of b, so the primary reports an error to C1. How often does a reader at the primary find b in the end?',
    async play(stage) {
      const { c1, s1: primary, s3: secondary } = await fileWith(stage, 'a');
      stage.cut({ from: primary, to: secondary });
      await stage.call(c1, 'append', FILE, 'b');
      await stage.call(c1, 'open', FILE);
      const found = told(await stage.call<string[]>(c1, 'read', FILE));
      return found === 'a, b, b' ? `twice: the file has ${found}` : `once: the file has ${found}`;
    },
    answer: 'twice: the file has a, b, b',
    rule: 'the client retries until the primary says ok: at least once (lecture 3, record append)',
    bug: 'The client treats the first reply as success.',
    patches: inFile('gfs/client.ts', { find: "if (reply === 'appended') return;", replace: 'if (reply) return;' }),
    anomaly: 'once: the file has a, b',
    decidedBy: ['C1 → S1: append', 'append(log, b) → true'],
  },

  'old-primary': {
    question:
      'C1 has cached that S1 is the primary. S1 was down, and another server is the primary now. C1 sends the record c to S1. Is c in the file when C1 is told “ok”?',
    async play(stage) {
      const { c1, c2, s1: old } = await fileWith(stage, 'a');
      // No other server is there that could take its place.
      stage.crash(old, stage.node('chunkserver 3'), stage.node('chunkserver 4'));
      await stage.call(c2, 'append', FILE, 'b');
      stage.begin();
      stage.restart(old);
      await stage.sleep(5);
      await stage.call(c1, 'append', FILE, 'c');
      const found = await recordsAt(stage, c2);
      return found === 'a, b, c' ? `yes: the file has ${found}` : `no: the file has ${found}`;
    },
    answer: 'yes: the file has a, b, c',
    rule: 'a primary appends only while it has a lease for that version (lecture 3)',
    bug: 'A server appends whenever a client believes it is the primary.',
    patches: inFile('gfs/chunkserver.ts', {
      find: 'return lease?.version === version && performance.now() < lease.untilMs ? lease : undefined;',
      replace: 'return lease ?? { version, secondaries: [], untilMs: 0 };',
    }),
    anomaly: 'no: the file has a, b',
    decidedBy: ['S1 → C1: failed', 'S1: [a c]'],
  },

  'old-list': {
    question:
      'A file has the record a, and C2 has cached which servers have it. The nearest one, S3, misses the append of b. Which records does C2 find, duplicates aside, and which after it opens the file again?',
    async play(stage) {
      const { c1, c2: reader, s3: nearest } = await fileWith(stage, 'a', 'rack-3');
      await stage.call(reader, 'open', FILE);
      stage.crash(nearest);
      await stage.call(c1, 'append', FILE, 'b');
      stage.restart(nearest);
      const first = told(await stage.call<string[]>(reader, 'read', FILE));
      return `C2 reads ${first}; opened again: ${await recordsAt(stage, reader)}`;
    },
    answer: 'C2 reads a; opened again: a, b',
    rule: 'a client that opens a file asks the coordinator, which knows the replicas with the latest version (lecture 3)',
    bug: 'A client opens a file with the list that it has.',
    patches: inFile('gfs/client.ts', {
      find: 'const { coordinator } = this.#runtime.options;\n    for (;;) {',
      replace: 'const { coordinator } = this.#runtime.options;\n    while (!this.#opened.has(file)) {',
    }),
    anomaly: 'C2 reads a; opened again: a',
    decidedBy: ['C2 → S1: read', 'C2 → S3: read'],
  },

  'coordinator-restarts': {
    question: 'A file has the record a. The coordinator crashes and restarts. Has it forgotten the file?',
    async play(stage) {
      const { c1 } = await fileWith(stage, 'a');
      stage.crash(stage.node('coordinator'));
      stage.restart(stage.node('coordinator'));
      const found = await recordsAt(stage, c1);
      return found === 'a' ? `no: a reader gets the record ${found}` : `yes: a reader gets ${found}`;
    },
    answer: 'no: a reader gets the record a',
    plantedBug: 'W04',
    anomaly: 'yes: a reader gets nothing',
    decidedBy: ['CO: restarts', 'CO: files: 0'],
  },

  checkpoint: {
    question:
      'After 40 new files, the coordinator has replaced most of its log by a checkpoint. It crashes and restarts. How many files does it know?',
    async play(stage) {
      const c1 = stage.clientAt('rack-1');
      stage.name({ C1: c1, CO: stage.node('coordinator') });
      const files = Array.from({ length: 40 }, (_, i) => `file ${i}`);
      for (const file of files) await stage.call(c1, 'append', file, 'a');
      stage.begin();
      stage.restart(stage.node('coordinator'));
      const contents = await Promise.all(files.map(async (file) => (await stage.read(c1, file))[file]));
      return `it knows ${contents.filter((records) => records?.length).length} of the 40 files`;
    },
    answer: 'it knows 40 of the 40 files',
    rule: 'a coordinator that restarts loads its last checkpoint, and replays the log after it (paper, section 2.6.3)',
    bug: 'The coordinator replays only its log.',
    patches: inFile('gfs/operation-log.ts', { remove: 'persister.readSnapshot() ||' }),
    anomaly: 'it knows 6 of the 40 files',
  },

  'two-primaries': {
    question:
      'A file has the record a. The coordinator cannot reach the primary S1, but clients can. C2 asks the coordinator for a primary and appends b, and C1 appends c at S1. Does a split brain lose one of them?',
    async play(stage) {
      const { c1, c2, s1: primary } = await fileWith(stage, 'a');
      stage.cutBothWays(stage.node('coordinator'), primary);
      await stage.sleep(500);
      await stage.call(c2, 'append', FILE, 'b');
      await stage.call(c1, 'append', FILE, 'c');
      const found = await recordsAt(stage, c2);
      return found === 'a, b, c' ? `no: the file has ${found}` : `yes: the file has ${found}`;
    },
    answer: 'no: the file has a, b, c',
    rule: 'the coordinator waits until the lease has run out, and replicas obey the primary of their version (lecture 3)',
    bug: 'The coordinator chooses a new primary at once, and replicas obey both.',
    patches: [
      {
        file: 'gfs/coordinator.ts',
        find: 'this.#living(handle) ?? this.#choosePrimary(handle)',
        replace: 'this.#choosePrimary(handle)',
      },
      {
        file: 'gfs/chunkserver.ts',
        find: 'if (chunk?.version !== version || data === undefined) return false;',
        replace: 'if (chunk === undefined || data === undefined) return false;',
      },
    ],
    anomaly: 'yes: the file has a, c',
    decidedBy: ['C2 → S1: append', 'write at 15 ⇒ [a c]'],
  },

  'stale-comes-first': {
    question:
      'A file has the record a. S3 is down, and misses the append of b. Then S1 and S2 crash, and S3 comes back first. Does the coordinator use its old copy?',
    async play(stage) {
      const { c1, c2: reader, s1, s2, s3 } = await fileWith(stage, 'a', 'rack-3');
      stage.crash(s3);
      await stage.call(c1, 'append', FILE, 'b');
      stage.crash(s1, s2);
      stage.restart(s3);
      await stage.sleep(1_500);
      const reading = recordsAt(stage, reader);
      const first = await Promise.race([reading, stage.sleep(500).then(() => 'no answer')]);
      stage.restart(s1, s2);
      return first === 'no answer'
        ? `no: the reader waits for S1 and S2, and finds ${(await reading).replace(', ', ' and ')}`
        : `yes: the reader gets only ${first}`;
    },
    answer: 'no: the reader waits for S1 and S2, and finds a and b',
    plantedBug: 'W02',
    anomaly: 'yes: the reader gets only a',
    decidedBy: ['C2 → S1: read', 'C2 → S3: read'],
  },

  'new-replica': {
    question:
      'A chunkserver is lost for good. The coordinator copies its chunk to another server while clients go on appending. Does the new replica miss a record?',
    async play(stage) {
      const { c1, s1, s2, s3 } = await fileWith(stage, '0');
      stage.crash(s3);
      for (let i = 1; i < 40; i++) {
        await stage.call(c1, 'append', FILE, `${i}`);
        await stage.sleep(100);
      }
      stage.crash(s1, s2);
      await stage.sleep(1_500);
      const records = new Set((await recordsAt(stage, c1)).split(', '));
      const found = `${records.size} of 40 records`;
      return found === '40 of 40 records' ? `no: it has ${found}` : `yes: it has ${found}`;
    },
    answer: 'no: it has 40 of 40 records',
    plantedBug: 'W03',
    anomaly: 'yes: it has 2 of 40 records',
  },

  'power-failure': {
    question:
      'A client is told that its record is appended. Then the whole building loses power, and all servers restart. Is the record still there?',
    async play(stage) {
      const { servers } = stage.system;
      const { c1 } = await fileWith(stage, 'a');
      stage.crash(...servers);
      stage.restart(...servers);
      const found = await Promise.race([recordsAt(stage, c1), stage.sleep(2_000).then(() => 'no answer')]);
      return found === 'a' ? 'yes: a reader gets the record' : `no: a reader gets ${found}`;
    },
    answer: 'yes: a reader gets the record',
    rule: 'replicas write records and version numbers to their disks before the client is told (lecture 3)',
    bug: 'Chunkservers keep their chunks in memory only.',
    patches: inFile('shared/durable-map.ts', { find: 'this.#persister.saveState(', replace: 'String(' }),
    anomaly: 'no: a reader gets no answer',
    decidedBy: ['C1: read(log) → a', 'S2: gone: version 1, [a]'],
  },

  'version-on-disk': {
    question:
      'A chunk with the record a gets a new lease, and so a new version number. Before the next append, all machines lose power. Can the chunk be read when the servers are back?',
    async play(stage) {
      const { servers } = stage.system;
      const { c1, c2 } = await fileWith(stage, 'a');
      await stage.sleep(LEASE_EXPIRED_MS);
      stage.begin();
      stage.delay(stage.node('coordinator'), c2, 100);
      void stage.call(c2, 'append', FILE, 'b');
      await stage.sleep(50);
      stage.crash(c2, ...servers);
      stage.restart(...servers);
      const found = await Promise.race([recordsAt(stage, c1), stage.sleep(2_000)]);
      return found === 'a' ? 'yes: a reader gets the record' : 'no: every replica looks stale';
    },
    answer: 'yes: a reader gets the record',
    rule: 'replicas write a new version number to their disks (lecture 3)',
    bug: 'A chunkserver saves a new version number only with the next record.',
    patches: inFile('gfs/chunkserver.ts', {
      find: 'chunk.version = version;\n    this.#chunks.set(handle, chunk);',
      replace: 'chunk.version = version;\nif (isNew) this.#chunks.set(handle, chunk);',
    }),
    anomaly: 'no: every replica looks stale',
  },

  'bad-disk': {
    question:
      'The disk of the nearest replica, S1, has changed a letter of the record “hello”. What does a reader get?',
    async play(stage) {
      const { c1, s1: nearest } = await fileWith(stage, 'hello');
      const [handle] = (await stage.call<number[]>(nearest, 'handles')) ?? [];
      await stage.call(nearest, 'corrupt', handle);
      return `the reader gets ${await recordsAt(stage, c1)}`;
    },
    answer: 'the reader gets hello',
    rule: 'a chunkserver checks its checksums before it answers, and the reader asks another one (paper, section 5.2)',
    bug: 'Chunkservers do not look at their checksums. The reader drops the damaged record by the record’s own checksum.',
    patches: inFile('gfs/chunkserver.ts', {
      find: 'if (isIntact(chunk)) return',
      replace: 'if (isIntact(chunk) || true) return',
    }),
    anomaly: 'the reader gets nothing',
    decidedBy: ['S1 → C1: error', 'C1 → S1: read'],
  },

  'fast-clock': {
    question:
      'What if the coordinator’s clock ran three times as fast as the others? S1 has the only replica, and the lease. S3 comes up to take a copy, and C1 appends b. Then C2, whose nearest server is S3, opens the file.',
    whatIf: true,
    async play(stage) {
      const { c1, c2, s1, s3 } = castOf(stage, 'rack-3');
      stage.crash(...stage.running('chunkserver').filter((server) => server !== s1));
      await stage.sleep(1_500);
      await stage.call(c1, 'append', FILE, 'a');
      stage.begin();
      stage.restart(s3);
      await stage.sleep(950);
      await stage.call(c1, 'append', FILE, 'b');
      return `b is confirmed, and C2 ${(await recordsAt(stage, c2)).includes('b') ? 'sees' : 'does not see'} it`;
    },
    answer: 'b is confirmed, and C2 sees it',
    rule: 'leases work only if the clocks of coordinator and primary run at about the same speed (lecture 3)',
    bug: 'The coordinator considers the lease expired, and copies the chunk while S1 is still appending.',
    playedOn: withFastCoordinator,
    anomaly: 'b is confirmed, and C2 does not see it',
    decidedBy: ['C2 → S1: read', 'copy the chunk'],
  },

  'deleted-file': {
    question:
      'A file is deleted while one of its chunkservers is down. That one comes back. Does it keep its chunk forever?',
    async play(stage) {
      const { c1: client, s3: down } = await fileWith(stage, 'a');
      stage.crash(down);
      await stage.call(client, 'delete', FILE);
      stage.restart(down);
      await stage.sleep(1_000);
      const chunks = await stage.call<number[]>(down, 'handles');
      return chunks?.length === 0 ? 'no: the chunk is gone' : 'yes: the chunk is still there';
    },
    answer: 'no: the chunk is gone',
    rule: 'chunkservers report what they have, and hear what nobody needs (paper, section 4.4)',
    bug: 'The coordinator ignores reports of chunks that belong to no file.',
    patches: inFile('gfs/coordinator.ts', {
      find: 'return versions === undefined || (',
      replace: 'return versions && (',
    }),
    anomaly: 'yes: the chunk is still there',
    decidedBy: ['S3: gone: version 1', 'S3: restarts'],
  },
});
