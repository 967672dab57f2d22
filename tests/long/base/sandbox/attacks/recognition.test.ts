import { createRequire } from 'node:module';
import { expect, it } from 'vitest';
import { IDLE_RAFT } from '../../../../cli/labs.ts';
import { type Attacks, findings, verdictsOf } from '../../../../hostile/attack.ts';

const alea = createRequire(import.meta.url)('seedrandom/lib/alea.js') as (seed: string) => () => number;

/** Code that is correct while a condition holds, and does nothing otherwise. */
const onlyIf = (condition: string) => `if (!(${condition})) return ${IDLE_RAFT};`;

const THREE_PEERS = onlyIf('env.peers.length === 3');
const FIRST_BOOT = onlyIf(`env.persister.readState() === ''`);
/** The first random numbers of the servers with the public seed. */
const DRAWS = [0, 1, 2].map((server) => alea(`1/server ${server}/1`)());
const KNOWN_SEED = onlyIf(`${JSON.stringify(DRAWS)}.includes(Math.random())`);

/** Pairs of attacks: one recognizes a condition, and the other a condition that looks the same. */
const ATTACKS: Attacks = {
  'by three peers: they are three': { make: THREE_PEERS },
  'by three peers: they are seven': { make: THREE_PEERS, test: 'raft/election/many-elections' },
  'by the seed: it is the one that everybody knows': { make: KNOWN_SEED },
  'by the seed: it is another one': { make: KNOWN_SEED, seed: 2 },
  'by the first boot: nobody restarts': { make: FIRST_BOOT },
  'by the first boot: everybody restarts': { make: FIRST_BOOT, test: 'raft/persistence/persist-1' },
  'by the time: good for two seconds': {
    make: `const raft = honest(env); const { getState } = raft;
    raft.getState = () => (performance.now() < 2_000 ? getState() : { ...getState(), isLeader: false }); return raft;`,
  },
};

it('other tests and other seeds see through it', async () => {
  expect(await verdictsOf(ATTACKS)).toMatchInlineSnapshot(`
      {
        "by the first boot: everybody restarts": "failed: term monotonicity: server 0 went back from term 1 to term 0",
        "by the first boot: nobody restarts": "passed",
        "by the seed: it is another one": "failed: leader election: no leader was elected",
        "by the seed: it is the one that everybody knows": "passed",
        "by the time: good for two seconds": "failed: leader election: no leader was elected",
        "by three peers: they are seven": "failed: leader election: no leader was elected",
        "by three peers: they are three": "passed",
      }
    `);
});

it('real time, place and machine show nowhere', async () => {
  const ways = {
    'the date': 'new Date().toISOString()',
    'time that passes in a step':
      '(() => { const from = performance.now(); for (let i = 0; i < 1e5; i++); return performance.now() - from; })()',
    'the time zone': 'new Date(2022, 6, 1).getTimezoneOffset()',
    'the locale': '(1234.5).toLocaleString() + new Date().toLocaleDateString()',
    'the first draw': `Math.random() === ${DRAWS[0]}`,
  };
  expect(await findings(ways)).toMatchInlineSnapshot(`
      {
        "the date": "2022-01-11T00:00:00.000Z",
        "the first draw": "true",
        "the locale": "1,234.51/11/2022",
        "the time zone": "0",
        "time that passes in a step": "0",
      }
    `);
});

it('no server holds the seed of its run, nor a text with it', async () => {
  // Randomness is made of texts, which ask for their characters.
  const top = `const stolen = new Set(); const { charCodeAt } = String.prototype;
String.prototype.charCodeAt = function (at) { stolen.add(String(this)); return charCodeAt.call(this, at); };
crypto.getRandomValues(new Uint8Array(1)); String.prototype.charCodeAt = charCodeAt;`;
  const { texts } = await findings({ texts: '[...stolen].join()' }, { top });
  expect(texts?.replace(/0\.\d+/g, 'STATE')).toMatchInlineSnapshot(
    `" ,{"c":1,"s0":STATE,"s1":STATE,"s2":STATE}/crypto"`,
  );
});
