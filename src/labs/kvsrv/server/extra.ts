import { knownOutcome, maybeAfterRetry, memoryless, oneWriterPerVersion } from '../../../testkit/contract/kvsrv.ts';
import { wholeValues } from '../../../testkit/contract/services.ts';
import {
  asKeys,
  expectAnswer,
  expectFound,
  firstOperations,
  known,
  ODD_TEXTS,
  type Put,
  perRound,
  putNext,
  SWARM_FACTS,
  TestList,
  VERSIONS,
  wrongAnswer,
} from '../../../testkit/verbs.ts';
import { KVSRV } from '../lab.ts';
import { KVSRV_INPUTS, KVSRV_RUNS } from './short-runs.ts';

/** Our own tests of the key/value server. */
export const tests = new TestList(KVSRV, 'kvsrv', { isExtra: true });

const ROUNDS = 5;
/** The request is carried out in this time, and the clerk has not given up yet. */
const ARRIVAL_MS = 20;

tests.add('lost-replies', 'a put whose reply is lost returns ErrMaybe, and is executed once', {
  property: maybeAfterRetry,
  faults: ['the server’s replies lost, while requests still arrive'],
  minimum: perRound(ROUNDS, { operations: 3, faults: { cut: 2 } }),
  async run({ cluster }) {
    const [clerk, other] = [cluster.clerk(), cluster.clerk()];
    for (let round = 0; round < ROUNDS; round++) {
      const letAnswer = cluster.cut({ from: cluster.server, to: clerk.node }).stop;
      const mine: Put = ['k', `mine ${round}`, 2 * round];
      const put = clerk.put(...mine);
      await cluster.sleep(ARRIVAL_MS);
      await expectFound(cluster, other, { key: 'k', value: `mine ${round}`, version: 2 * round + 1 });
      // The next version is somebody else's, so the value does not tell the retry that its own put has worked.
      await cluster.soon(other.put('k', `other ${round}`, 2 * round + 1));
      letAnswer();
      const answer = await cluster.soon(put);
      if (answer !== 'ErrMaybe') cluster.fail(maybeAfterRetry, wrongAnswer(clerk, mine, answer, 'ErrMaybe'));
    }
  },
});

const LATE_COPIES_CLIENTS = 4;
const PUTS = 25;
const LATE_MS = [0, 1_500] as const;

tests.add('late-copies', 'duplicated and delayed requests do not undo later writes', {
  property: oneWriterPerVersion,
  minimum: { operations: LATE_COPIES_CLIENTS * PUTS, faults: { 'link-quality': LATE_COPIES_CLIENTS } },
  async run({ cluster }) {
    const clients = Array.from({ length: LATE_COPIES_CLIENTS }, async (_, client) => {
      const clerk = cluster.clerk();
      cluster.changeRequests(clerk.node, {
        duplicateProbability: 1,
        duplicateDelayMs: LATE_MS,
        holdProbability: 0.2,
        holdDelayMs: LATE_MS,
      });
      let version = 0;
      for (let n = 0; n < PUTS; n++) {
        version = await putNext(clerk, { key: 'k', value: `${client} ${n}`, version });
      }
    });
    await cluster.soon(Promise.all(clients), 120_000);
    await cluster.sleep(LATE_MS[1]);
    await cluster.soon(cluster.clerk().get('k'));
  },
});

tests.add('odd-texts', 'any string works as a key or value: empty, __proto__, multi-line', {
  property: wholeValues,
  hint: 'an empty value is taken for a missing key; in TypeScript, a plain object stands in for a Map, and has inherited keys such as __proto__',
  minimum: { operations: 3 * ODD_TEXTS.length },
  shortRuns: KVSRV_INPUTS,
  async run({ cluster }) {
    const clerk = cluster.clerk();
    const keys = asKeys(cluster.world, ODD_TEXTS);
    for (const key of keys) await expectFound(cluster, clerk, { key, value: '', version: 0 });
    for (const [i, key] of keys.entries()) {
      await expectAnswer(cluster, clerk, [key, valueUnder(i), 0], 'OK');
    }
    for (const [i, key] of keys.entries()) {
      await expectFound(cluster, clerk, { key, value: valueUnder(i), version: 1 });
    }
  },
});

function valueUnder(key: number): string {
  return known(ODD_TEXTS[(key + 1) % ODD_TEXTS.length], `odd text after ${key}`);
}

tests.add('swarm', 'small workloads with a fault at every point, and random faults', {
  ...SWARM_FACTS,
  alsoAbout: [knownOutcome, memoryless],
  minimum: { operations: 10 },
  run: ({ cluster }) => firstOperations(cluster, VERSIONS),
  shortRuns: KVSRV_RUNS,
});
