import {
  knownOutcome,
  maybeAfterRetry,
  memoryless,
  oneWriterPerVersion,
  rightErrors,
} from '../../../contract/kvsrv.ts';
import {
  type AnswerCounts,
  beyondCourse,
  expectAnswer,
  expectFound,
  expectPorcupine,
  expectPutsCounted,
  type FailureDetails,
  noAnswers,
  putNext,
  RacingClients,
  requireMinimum,
  scenario,
  TestList,
  usualCauses,
} from '../../../testkit/verbs.ts';
import { KVSRV, KVSRV_COURSE } from '../lab.ts';
import { PUTS_MS } from '../limits.ts';
import { expectFewKept, keptForCrowd } from '../memory.ts';

/** The course's tests of the key/value server, in its order. */
export const tests = new TestList();

const CLIENTS = 10;

tests.add(KVSRV_COURSE, {
  name: 'kvsrv/reliable-put',
  title: 'one client and reliable Put',
  goName: 'TestReliablePut',
  property: rightErrors,
  minimum: { operations: 5 },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    const put = (key: string, version: number) => cluster.soon(clerk.put(key, 'first', version));
    await expectAnswer(put('k', 0), 'OK', 'version 0 creates the key');
    await expectFound(cluster.soon(clerk.get('k')), { value: 'first', version: 1 });
    await expectAnswer(put('k', 0), 'ErrVersion', 'the put has version 0, but the key has version 1');
    await expectAnswer(put('other', 1), 'ErrNoKey', 'there is no such key');
    await expectFound(cluster.soon(clerk.get('other')), { value: '', version: 0 });
  },
});

const WORK_MS = 400;

tests.add(KVSRV_COURSE, {
  name: 'kvsrv/put-concurrent-reliable',
  isLong: true,
  title: 'many clients racing to put values to the same key',
  goName: 'TestPutConcurrentReliable',
  holdRuns: 1,
  property: oneWriterPerVersion,
  minimum: { operations: 2 * CLIENTS },
  async run({ cluster }) {
    const { counts, done } = new RacingClients(cluster, { clients: CLIENTS, keys: ['k'], forMs: 1_000 });
    await done;
    await expectPutsCounted(cluster, cluster.newClerk(), { key: 'k', counts, isExact: true });
    expectPorcupine(cluster.history.operations());
    if (counts.ErrMaybe > 0) cluster.failBeyondCourse('further check', knownOutcome, needlessMaybes(counts));
  },
  withHolds: scenario(KVSRV, {
    minimum: { operations: 20 * CLIENTS },
    async run({ cluster }) {
      const endMs = cluster.world.nowMs + WORK_MS;
      const counts = noAnswers();
      const clients = Array.from({ length: CLIENTS }, async (_, client) => {
        const clerk = cluster.newClerk();
        let version = 0;
        for (let n = 0; cluster.world.nowMs < endMs; n++) {
          version = await putNext(clerk, { key: 'k', value: `${client} ${n}`, version }, counts);
        }
      });
      await cluster.soon(Promise.all(clients));
      const { version } = await cluster.soon(cluster.newClerk().get('k'));
      // Nothing was lost, so every client knows what became of each of its puts.
      if (counts.ErrMaybe > 0) cluster.failBeyondCourse('further check', knownOutcome, needlessMaybes(counts));
      if (version >= counts.OK && version <= counts.OK + counts.ErrMaybe) return;
      cluster.fail(oneWriterPerVersion, {
        message: 'a key’s version differs from the number of puts to it that succeeded',
        expected: `version ${counts.OK}`,
        actual: `version ${version}`,
      });
    },
  }),
});

function needlessMaybes(counts: AnswerCounts): FailureDetails {
  return {
    message: 'a put returned ErrMaybe on a network that loses nothing',
    expected: 'OK or ErrVersion, since no request had to be sent again',
    actual: `ErrMaybe ${counts.ErrMaybe} times`,
    hint: usualCauses('the clerk turns ErrVersion into ErrMaybe although it has sent this put only once'),
  };
}

/** The test of 2025 allows 200 bytes for each client, and that of 2026 allows 10. An entry stands for 100 bytes. */
const ENTRIES_PER_CLERK_IN_2025 = 2;

tests.add(KVSRV_COURSE, {
  name: 'kvsrv/mem-put-many-clients-reliable',
  isLong: true,
  title: 'memory use many put clients: the server keeps no state per client',
  goName: 'TestMemPutManyClientsReliable',
  property: memoryless,
  minimum: { operations: 0 },
  isHistoryPartial: true,
  async run({ cluster }) {
    const { world } = cluster;
    await expectAnswer(cluster.soon(cluster.newClerk().put('k', '', 1)), 'ErrNoKey', 'there is no such key');
    const kept = await keptForCrowd(cluster, (puts) => cluster.soon(puts, PUTS_MS));
    expectFewKept(cluster, kept, world.variation.year === 2025 ? ENTRIES_PER_CLERK_IN_2025 : undefined);
    beyondCourse(world, 'further check', () => expectFewKept(cluster, kept));
  },
});

const PUTS = 100;

tests.add(KVSRV_COURSE, {
  name: 'kvsrv/unreliable-net',
  title: 'one client, unreliable net',
  goName: 'TestUnreliableNet',
  property: maybeAfterRetry,
  isUnreliable: true,
  minimum: { operations: 2 * PUTS },
  async run({ cluster }) {
    const clerk = cluster.newClerk();
    const judge = () => cluster.expectLinearizable();
    let maybes = 0;
    for (let version = 0; version < PUTS; version++) {
      const put = (attempt: number) => cluster.soon(clerk.put('k', `${version} ${attempt}`, version));
      let attempt = 0;
      let answer = await put(attempt);
      for (; answer === 'ErrMaybe'; maybes++) answer = await put(++attempt);
      if (attempt > 0 && answer !== 'ErrVersion') {
        judge();
        await expectAnswer(Promise.resolve(answer), 'ErrVersion', 'the put before it, with ErrMaybe, has taken effect');
      }
      await expectFound(cluster.soon(clerk.get('k')), { value: `${version} 0`, version: version + 1 }, judge);
    }
    expectPorcupine(cluster.history.operations());
    requireMinimum([{ what: 'puts that returned ErrMaybe', least: 1, count: maybes, owedTo: maybeAfterRetry }]);
  },
});
