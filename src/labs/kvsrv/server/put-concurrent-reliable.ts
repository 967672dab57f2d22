import { oneWriterPerVersion } from '../../key-value/versioned/properties.ts';
import { type AnswerCounts, noAnswers, putNext } from '../../key-value/versioned/put-next.ts';
import { type FailureDetails, usualCauses } from '../../lab-test/failure.ts';
import { defineKvsrvTest } from '../define-kvsrv-test.ts';

const CLIENTS = 10;
const WORK_MS = 400;

export const putConcurrentReliable = defineKvsrvTest({
  name: 'kvsrv/put-concurrent-reliable',
  title: 'many clients racing to put values to the same key',
  property: oneWriterPerVersion,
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
    if (counts.ErrMaybe > 0) cluster.fail(oneWriterPerVersion, needlessMaybes(counts));
    if (version === counts.OK) return;
    cluster.fail(oneWriterPerVersion, {
      message: 'a key’s version differs from the number of puts to it that succeeded',
      expected: `version ${counts.OK}`,
      actual: `version ${version}`,
    });
  },
});

export function needlessMaybes(counts: AnswerCounts): FailureDetails {
  return {
    message: 'a put returned ErrMaybe on a network that loses nothing',
    expected: 'OK or ErrVersion, since no request had to be sent again',
    actual: `ErrMaybe ${counts.ErrMaybe} times`,
    hint: usualCauses('the clerk turns ErrVersion into ErrMaybe although it has sent this put only once'),
  };
}
