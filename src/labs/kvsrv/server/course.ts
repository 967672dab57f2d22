import {
  knownOutcome,
  maybeAfterRetry,
  memoryless,
  oneWriterPerVersion,
  rightErrors,
} from '../../../testkit/contract/kvsrv.ts';
import {
  beyondCourse,
  callOf,
  expectAnswer,
  expectFound,
  expectPorcupine,
  expectPutsCounted,
  failPut,
  miscounted,
  noAnswers,
  putNext,
  RacingClients,
  requireMinimum,
  scenario,
  TestList,
} from '../../../testkit/verbs.ts';
import type { KvsrvCluster } from '../cluster.ts';
import { KVSRV, KVSRV_COURSE } from '../lab.ts';
import { PUTS_MS } from '../limits.ts';
import { CLERKS, expectFewKept, keptForCrowd } from '../memory.ts';

/** The course's tests of the key/value server, in its order. */
export const tests = new TestList(KVSRV_COURSE, 'kvsrv', { goName: 'Test<name>' });

const CLIENTS = 10;

tests.add('reliable-put', 'one client and reliable Put', {
  property: rightErrors,
  minimum: { operations: 5 },
  async run({ cluster }) {
    const clerk = cluster.clerk();
    await expectAnswer(cluster, clerk, ['k', 'first', 0], 'OK');
    await expectFound(cluster, clerk, { key: 'k', value: 'first', version: 1 });
    await expectAnswer(cluster, clerk, ['k', 'first', 0], 'ErrVersion');
    await expectAnswer(cluster, clerk, ['other', 'first', 1], 'ErrNoKey');
    await expectFound(cluster, clerk, { key: 'other', value: '', version: 0 });
  },
});

const WORK_MS = 400;

tests.add('put-concurrent-reliable', 'many clients racing to put values to the same key', {
  isLong: true,
  holdRuns: 1,
  property: oneWriterPerVersion,
  minimum: { operations: 2 * CLIENTS },
  async run({ cluster }) {
    const { counts, done } = new RacingClients(cluster, { clients: CLIENTS, keys: ['k'], forMs: 1_000 });
    await done;
    await expectPutsCounted(cluster, cluster.clerk(), { key: 'k', counts, isExact: true });
    expectPorcupine(cluster.history.operations());
    expectNoMaybe(cluster);
  },
  withHolds: scenario(KVSRV, {
    minimum: { operations: 20 * CLIENTS },
    async run({ cluster }) {
      const endMs = cluster.world.nowMs + WORK_MS;
      const counts = noAnswers();
      const clients = Array.from({ length: CLIENTS }, async (_, client) => {
        const clerk = cluster.clerk();
        let version = 0;
        for (let n = 0; cluster.world.nowMs < endMs; n++) {
          version = await putNext(clerk, { key: 'k', value: `${client} ${n}`, version }, counts);
        }
      });
      await cluster.soon(Promise.all(clients));
      const reader = cluster.clerk();
      const { version } = await cluster.soon(reader.get('k'));
      // Nothing was lost, so every client knows what became of each of its puts.
      expectNoMaybe(cluster);
      if (version >= counts.OK && version <= counts.OK + counts.ErrMaybe) return;
      cluster.fail(oneWriterPerVersion, miscounted(reader, { key: 'k', version, counts, isExact: false }));
    },
  }),
});

function expectNoMaybe(cluster: KvsrvCluster): void {
  const put = cluster.history.operations().find(({ output }) => output === 'ErrMaybe');
  if (put === undefined) return;
  cluster.failBeyondCourse('further check', knownOutcome, {
    kind: 'needless-maybe',
    ...callOf(put),
    although: 'nothing-lost',
  });
}

/** The test of 2025 allows 200 bytes for each client, and that of 2026 allows 10. An entry stands for 100 bytes. */
const ENTRIES_PER_CLERK_IN_2025 = 2;

tests.add('mem-put-many-clients-reliable', 'memory use many put clients: the server keeps no state per client', {
  isLong: true,
  property: memoryless,
  minimum: { operations: 0 },
  isHistoryPartial: true,
  async run({ cluster }) {
    const { world } = cluster;
    await expectAnswer(cluster, cluster.clerk(), ['k', '', 1], 'ErrNoKey');
    const kept = await keptForCrowd(cluster, CLERKS, PUTS_MS);
    expectFewKept(cluster, kept, world.variation.year === 2025 ? ENTRIES_PER_CLERK_IN_2025 : undefined);
    beyondCourse(world, 'further check', () => expectFewKept(cluster, kept));
  },
});

const PUTS = 100;

tests.add('unreliable-net', 'one client, unreliable net', {
  property: maybeAfterRetry,
  isUnreliable: true,
  minimum: { operations: 2 * PUTS },
  async run({ cluster }) {
    const clerk = cluster.clerk();
    const judge = () => cluster.expectLinearizable();
    let maybes = 0;
    for (let version = 0; version < PUTS; version++) {
      const put = (attempt: number) => cluster.soon(clerk.put('k', `${version} ${attempt}`, version));
      let attempt = 0;
      let answer = await put(attempt);
      for (; answer === 'ErrMaybe'; maybes++) answer = await put(++attempt);
      if (attempt > 0 && answer !== 'ErrVersion') {
        judge();
        // The put before it, with ErrMaybe, has taken effect.
        failPut(clerk, ['k', `${version} ${attempt}`, version], answer, 'ErrVersion');
      }
      await expectFound(cluster, clerk, { key: 'k', value: `${version} 0`, version: version + 1 }, judge);
    }
    expectPorcupine(cluster.history.operations());
    requireMinimum([{ what: 'puts that returned ErrMaybe', least: 1, count: maybes, owedTo: maybeAfterRetry }]);
  },
});
