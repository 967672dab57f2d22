import { known } from '../../base/assert.ts';
import { threeRegions } from '../compare/topology.ts';
import { askedAbout, inFile, type RuleOff } from '../question.ts';
import type { Stage } from '../stage.ts';
import {
  begin,
  change,
  modifiedClient,
  Programmer,
  programmers,
  strawman,
  takeOver,
  withTimestampBox,
} from './programmers.ts';

const ONLY_CONTENTS_SIGNED: RuleOff = {
  rule: 'a signature covers the entire log up to that point (lecture 18, strawman details)',
  bug: 'Users sign the contents of files, as in the naive design.',
  patches: inFile('sundr/strawman.ts', {
    find: 'return hashOf([before, user, op, file, text]);',
    replace: 'return hashOf([user, op, file, text, before.slice(64)]);',
  }),
};

async function bytesOf(stage: Stage, act: () => Promise<unknown>): Promise<number> {
  const before = stage.world.network.counters.bytes;
  await act();
  return stage.world.network.counters.bytes - before;
}

async function hideUpdate(stage: Stage): Promise<string> {
  const people = await begin(stage);
  await change(people);
  await takeOver(stage, 'hidden-update');
  const found = await people.C.reads('login.c', 'net.c');
  return found.includes('refuses') ? `yes, ${found}` : `no: C gets ${found}`;
}

export const SUNDR_QUESTIONS = askedAbout(programmers, threeRegions, {
  'hidden-change': {
    question:
      'The file system is a log of signed operations. A adds passwords to login.c, then B adds remote login to net.c. The server shows C only B’s change. Does C notice?',
    system: strawman,
    play: hideUpdate,
    answer: 'yes, C refuses: what the server shows is not what B has signed',
    ...ONLY_CONTENTS_SIGNED,
    anomaly: 'no: C gets no passwords and remote login',
    decidedBy: ['refused', '→ login.c ='],
  },

  'missing-file': {
    question:
      'The file system is a log of signed operations. A has created login.c, and then B net.c. Can the server tell C that login.c does not exist?',
    system: strawman,
    async play(stage) {
      const { C } = await begin(stage);
      await takeOver(stage, 'missing-file');
      const found = await C.reads('login.c');
      return found.includes('refuses') ? `no, ${found}` : `yes: C finds ${found}`;
    },
    answer: 'no, C refuses: what the server shows is not what B has signed',
    ...ONLY_CONTENTS_SIGNED,
    anomaly: 'yes: C finds no such file',
    decidedBy: ['refused', '→ login.c = nothing'],
  },

  'forged-entry': {
    question:
      'The file system is a log of signed operations. Can the server add an entry by which A has put a back door into login.c?',
    system: strawman,
    async play(stage) {
      const { C } = await begin(stage);
      await takeOver(stage, 'forged-entry');
      const found = await C.reads('login.c');
      return found.includes('refuses') ? `no, ${found}` : `yes: C reads a login.c with ${found}`;
    },
    answer: 'no, C refuses: what the server shows is not what A has signed',
    rule: 'a fake log entry needs the private key of an authorized user (lecture 18)',
    bug: 'Clients do not check signatures.',
    patches: inFile('sundr/validate.ts', {
      find: '!isSignedBy(digest, signature, key)',
      replace: 'isSignedBy(digest, signature, key) === null',
    }),
    anomaly: 'yes: C reads a login.c with a back door',
    decidedBy: ['refused', '→ login.c = a back door'],
  },

  'fetch-is-logged': {
    question:
      'A adds passwords to login.c, then B adds remote login to net.c. The server shows C the old log for login.c, and the whole log for net.c. What if C did not log its fetches?',
    whatIf: true,
    system: strawman,
    async play(stage) {
      const people = await begin(stage);
      await takeOver(stage, 'fork');
      await change(people);
      const login = await people.C.reads('login.c');
      await takeOver(stage, 'join');
      const net = await people.C.reads('net.c');
      return net.includes('refuses') ? net : `C gets ${login} and ${net}`;
    },
    answer: 'C refuses: what the server shows is not what C has signed',
    rule: 'clients append an entry also for a fetch, and look for their last one (lecture 18, what would happen if C did not log its fetch?)',
    bug: 'A fetch is not logged.',
    patches: inFile('sundr/strawman.ts', {
      find: 'await this.#server.end(added, []);',
      replace: "await this.#server.end(added.filter(({ op }) => op === 'modify'), []);",
    }),
    anomaly: 'C gets no passwords and remote login',
    decidedBy: ['C → server: signed: fetch', '→ net.c = remote login'],
  },

  'others-wait': {
    question: 'B and C each add a file at the same moment, at an honest server. Does A find both files?',
    async play(stage) {
      const { A, B, C } = await begin(stage);
      await Promise.all([B.writes('tcp.c', 'packets'), C.writes('tty.c', 'terminals')]);
      const found = await A.reads('tcp.c', 'tty.c');
      return found === 'packets and terminals' ? 'yes: A finds both files' : `no, ${found}`;
    },
    answer: 'yes: A finds both files',
    rule: 'while a client has the state to change it, other clients wait (lecture 18, strawman details)',
    bug: 'The server lets several users act at a time.',
    patches: inFile('sundr/server.ts', {
      find: 'if (this.#holder?.user === turn.user) return;',
      replace: 'if (this.#holder) return;',
    }),
    anomaly: 'no, A refuses: neither of A1 B2 C1 and A1 B1 C2 follows the other',
    decidedBy: ['C: signed A1 B2 C2', 'C: signed A1 B1 C2'],
  },

  'log-grows': {
    question:
      'In SUNDR with version structures, user A has changed one file forty times. How many bytes are sent for the next change, compared with the fourth?',
    async play(stage) {
      const A = new Programmer(stage, 'A');
      const sizes = [];
      for (let i = 0; i <= 40; i++) sizes.push(await bytesOf(stage, () => A.writes('login.c', `change ${i}`)));
      const ratio = (known(sizes[40], 'next change') / known(sizes[3], 'fourth change')).toFixed(0);
      return ratio === '1' ? 'about as much' : `${ratio} times as much`;
    },
    answer: 'about as much',
    rule: 'a tree of blocks reflects the current state, and only blocks on the path to the change are new (lecture 18)',
    bug: 'The state is a log, as in the strawman.',
    playedOn: strawman,
    anomaly: '10 times as much',
  },

  'mixed-files': {
    question:
      'A has added passwords to login.c, and the server shows C the newest version structures. Can it still give C the old block of login.c?',
    async play(stage) {
      const people = await begin(stage);
      await change(people);
      stage.begin();
      await takeOver(stage, 'mixed-files');
      const found = await people.C.reads('login.c');
      return found.includes('refuses') ? `no, ${found}` : `yes: C reads a login.c with ${found}`;
    },
    answer: 'no, C refuses: the server gives a block that does not have the hash asked for',
    rule: 'a client asks for a block by its hash, and checks that what comes hashes to it (lecture 18)',
    bug: 'Clients do not check the hashes of blocks.',
    patches: inFile('sundr/blocks.ts', {
      find: 'if (hashOf(blocks[i]) !== hash)',
      replace: 'if (hashOf(blocks[i]) === null)',
    }),
    anomaly: 'yes: C reads a login.c with no passwords',
    decidedBy: ['refused', '→ login.c = no passwords'],
  },

  vectors: {
    question:
      'In SUNDR, user A changes a file, B fetches it twice, and A fetches it. Which version vector does each operation get?',
    async play(stage) {
      const signed = [];
      for (const [name, op] of [
        ['A', 'write'],
        ['B', 'read'],
        ['B', 'read'],
        ['A', 'read'],
      ] as const) {
        const outcome = await stage.request(stage.node(name), { op, key: 'login.c', value: 'passwords' });
        const { A, B } = { A: 0, B: 0, ...('vector' in outcome ? outcome.vector : {}) };
        signed.push(`${name}: ${A},${B}`);
      }
      return signed.join('; ');
    },
    answer: 'A: 1,0; B: 1,1; B: 1,2; A: 2,2',
    plantedBug: 'J01',
    anomaly: 'A: 1,0; B: 1,1; B: 1,1; A: 2,0',
    decidedBy: ['B: signed A1 B1', 'B: read login.c →'],
  },

  'hidden-version': {
    question:
      'A adds passwords to login.c, then B adds remote login to net.c. The server shows C the new version structure of B, and the old one of A. Does C notice?',
    play: hideUpdate,
    answer: 'yes, C refuses: neither of A2 B2 C1 and A1 B2 C2 follows the other',
    rule: 'the version vectors of all users and the client’s next one can be totally ordered (lecture 18)',
    bug: 'The client orders the vectors that it gets, and not its own next one.',
    patches: inFile('sundr/validate.ts', { find: '?? next;', replace: '?? vector;\n    void next;' }),
    anomaly: 'no: C gets no passwords and remote login',
    decidedBy: ['refused', 'C: signed A1 B2 C2'],
  },

  'old-state': {
    question:
      'User C has seen A’s change to login.c. Can a SUNDR server show C the state before that change, unnoticed?',
    async play(stage) {
      const people = await begin(stage);
      await change(people);
      stage.begin();
      await people.C.reads('login.c');
      await takeOver(stage, 'old-state');
      const found = await people.C.reads('login.c');
      return found.includes('refuses') ? `no, ${found}` : `yes: C reads a login.c with ${found}`;
    },
    answer: 'no, C refuses: the last operation of C is missing',
    plantedBug: 'J02',
    anomaly: 'yes: C reads a login.c with no passwords',
    decidedBy: ['refused', 'C: signed A1 B1 C2'],
  },

  'client-restarts': {
    question:
      'C has seen A’s passwords in login.c. Then C’s laptop restarts. Can the server go back to the state before the passwords?',
    async play(stage) {
      const people = await begin(stage);
      await change(people);
      stage.begin();
      await people.C.reads('login.c');
      stage.crash(stage.node('C'));
      await takeOver(stage, 'old-state');
      stage.restart(stage.node('C'));
      const found = await people.C.reads('login.c');
      return found.includes('refuses') ? `no, ${found}` : `yes: C reads a login.c with ${found}`;
    },
    answer: 'no, C refuses: the last operation of C is missing',
    rule: 'a client must remember its own last version structure (lecture 18, how should U2 validate?)',
    bug: 'The client keeps its last version structure in memory only.',
    patches: inFile('sundr/connection.ts', {
      find: ': JSON.parse(saved);',
      replace: ': { ...JSON.parse(saved), last: null };',
    }),
    anomaly: 'yes: C reads a login.c with no passwords',
    decidedBy: ['refused', 'C: gone: signed'],
  },

  join: {
    question:
      'A SUNDR server has forked user C: it has hidden A’s and B’s changes, and C has kept working. Can the server show C the changes now, and cover up the fork?',
    async play(stage) {
      const people = await begin(stage);
      await takeOver(stage, 'fork');
      await change(people);
      await people.C.reads('login.c', 'net.c');
      await takeOver(stage, 'join');
      const found = await people.C.reads('login.c', 'net.c');
      return found.includes('refuses') ? `no, ${found}` : `yes: C gets ${found}, and notices nothing`;
    },
    answer: 'no, C refuses: neither of A2 B1 C1 and A1 B1 C2 follows the other',
    plantedBug: 'J03',
    anomaly: 'yes: C gets passwords and remote login, and notices nothing',
    decidedBy: ['refused', 'C: signed A2 B2 C3'],
  },

  'timestamp-box': {
    question:
      'A SUNDR server hides all new changes of others from user C forever, but answers all of C’s requests. How can C notice?',
    system: withTimestampBox,
    async play(stage) {
      const { C } = await begin(stage);
      await stage.sleep(10_000);
      await takeOver(stage, 'fork');
      const first = await C.reads('time');
      await stage.sleep(20_000);
      return Number(first) > 0 && (await C.reads('time')) === first
        ? 'it sees no more updates of the timestamp box'
        : 'not at all';
    },
    answer: 'it sees no more updates of the timestamp box',
    rule: 'a trusted timestamp box updates a file every 5 seconds, which only one fork can show (lecture 18)',
    bug: 'There is no such box.',
    playedOn: programmers,
    anomaly: 'not at all',
    decidedBy: ['read time →', 'read time →'],
  },

  permissions: {
    question:
      'Only A may change login.c. C has a modified client, which changes it nevertheless. Does B see the change?',
    system: modifiedClient,
    async play(stage) {
      const { B, C } = await begin(stage);
      await C.writes('login.c', 'C’s text');
      const found = await B.reads('login.c');
      return found === 'no passwords' ? 'no: B reads A’s text' : `yes: B reads ${found}`;
    },
    answer: 'no: B reads A’s text',
    rule: 'the file system has the key of each file’s owner, and an i-handle counts if the owner has signed it (lecture 18; paper, §3.2)',
    bug: 'An i-handle is accepted no matter who signed it.',
    patches: inFile('sundr/validate.ts', {
      find: 'if (principals.mayActFor(user, principal)) handles.set(principal, handle);',
      replace: 'void [principals, user];\n      handles.set(principal, handle);',
    }),
    anomaly: 'yes: B reads C’s text',
  },
});
