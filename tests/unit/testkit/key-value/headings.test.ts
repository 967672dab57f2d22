import { expect, test } from 'vitest';
import { isLinearizableByTrial } from '../../../../packages/porcupine-ts/tests/brute-force.ts';
import { plantedHistory, store } from '../../../../packages/porcupine-ts/tests/planted-histories.ts';
import { holds, seeds } from '../../../../packages/porcupine-ts/tests/property.ts';
import { describeKv } from '../../../../src/checker/kv-history.ts';
import { expectLinearizable } from '../../../../src/testkit/key-value/expect-linearizable.ts';
import { verdict } from '../raft/raft-events.ts';

const precedes = (a, b) => a.returnAt < b.callAt;
const partsOf = (get) => get.output?.match(/[^;]*;/g) ?? [];
const shows = (get, write) => partsOf(get).includes(write.input.value);
const isLegal = (operations) => isLinearizableByTrial(store.model, operations);

/** What each heading says about one of the gets that the sentence names, as a test of the history. */
function claimsAbout(history, get, named) {
  const gets = history.filter(({ output }) => output !== undefined);
  const writes = history.filter(({ input }) => input.op !== 'get');
  const puts = writes.filter(({ input }) => input.op === 'put');
  const before = [...writes, ...gets.filter(({ returnAt }) => returnAt < get.returnAt)];
  const later = gets.filter((other) => precedes(get, other));
  const lacking = writes.filter((write) => !shows(get, write));
  const isLost = (write) => {
    const sightings = gets.filter((other) => shows(other, write));
    const isBefore = (operation) => [write, ...sightings].some((proof) => precedes(proof, operation));
    const replacements = puts.filter((put) => !precedes(put, write) && !shows(get, put));
    const survivors = [write, ...replacements.filter((put) => precedes(put, get))];
    const isBuiltOver = writes.some(
      (other) =>
        shows(get, other) &&
        (isBefore(other) || sightings.some((seen) => precedes(seen, get) && !seen.output.startsWith(get.output))),
    );
    const staysAway =
      isBefore(get) && later.some((other) => !replacements.some((put) => shows(other, put) && !precedes(other, put)));
    return (isBuiltOver || staysAway) && !later.some((other) => survivors.some((survivor) => shows(other, survivor)));
  };
  const isWrong = () =>
    !isLegal([...writes, ...gets.filter((other) => other.returnAt <= get.returnAt || named.includes(other))]);
  return {
    'an acknowledged write is missing': () =>
      lacking.some((write) => write.returnAt !== undefined && isLost(write)) && isWrong(),
    'a write that a get had shown is missing': () =>
      lacking.some((write) => gets.some((other) => shows(other, write)) && isLost(write)) && isWrong(),
    'a get missed an acknowledged write': () => lacking.some((write) => precedes(write, get)) && isWrong(),
    'a get returned a stale value': () => isWrong() && isLegal([...before, { ...get, callAt: -100 }]),
    'an append took effect twice': () =>
      new Set(partsOf(get)).size < partsOf(get).length ||
      puts.some((put) =>
        gets.some((other) => precedes(other, put) && writes.some((write) => shows(other, write) && shows(get, write))),
      ),
    'an append took effect twice, or only after it had returned': () =>
      writes.some((write) => shows(get, write) && puts.some((put) => shows(get, put) && precedes(write, put))),
    'a get returned a value that was never written': () => !isLegal([...writes, { ...get, callAt: -100 }]),
    'the history of the clients’ operations is not linearizable': isWrong,
  };
}

test('with lost, doubled and stale operations, the history proves the heading', async () => {
  const met = new Set();
  await holds('headings', seeds, 2_000, (seed) => {
    const history = plantedHistory(store, ['lost', 'doubled', 'stale', 'rolled back', 'early'], seed);
    history.sort((a, b) => a.callAt - b.callAt);
    const found = verdict(() => expectLinearizable(history));
    if (found === 'legal') return;
    met.add(found.message);
    const sentence = found.actual.split('\n')[0];
    const gets = history.filter(({ output }) => output !== undefined);
    const named = gets.filter(({ clientId }) => sentence.includes(`by client ${clientId} `));
    const isProved = (found.property === 'linearizability' ? gets : named).some((get) =>
      claimsAbout(history, get, named)[found.message](),
    );
    expect(isProved, [found.message, sentence, ...history.map(describeKv)].join('\n')).toBe(true);
  });
  expect(met.size).toBeGreaterThanOrEqual(6);
});
