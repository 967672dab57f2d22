import { APPENDS, asKeys, firstOperations, known, ODD_TEXTS, TestList } from '../../testkit/verbs.ts';
import { memoryIsFreed, oneAtATime } from './contract.ts';
import { KVAPPEND } from './lab.ts';
import { KVAPPEND_INPUTS, KVAPPEND_RUNS } from './short-runs.ts';

/** Our own tests of the key/value server. */
export const tests = new TestList(KVAPPEND, 'kvappend', { isExtra: true });

const WRITES = ['append', 'put'] as const;
/** The request is carried out in this time. */
const ARRIVAL_MS = 20;

tests.add('lost-replies', 'a write retried after a lost reply and another client’s write takes effect once', {
  drawsOvertaking: true,
  property: oneAtATime,
  faults: ['the server’s replies lost, while requests still arrive'],
  minimum: { operations: 16, faults: { cut: 8 } },
  alsoAbout: [memoryIsFreed],
  shortRuns: KVAPPEND_RUNS,
  async run({ cluster }) {
    const [clerk, other] = [cluster.clerk(), cluster.clerk()];
    for (const first of WRITES) {
      for (const second of WRITES) {
        const letAnswer = cluster.cut({ from: cluster.server, to: clerk.node }).stop;
        const overtake = async () => {
          await cluster.sleep(ARRIVAL_MS);
          await other.get('k');
          await other[second]('k', `(${second} after ${first})`);
          letAnswer();
        };
        await Promise.all([clerk[first]('k', `(${first} before ${second})`), overtake()]);
        await other.get('k');
      }
    }
  },
});

tests.add('odd-texts', 'any string works as a key or value, and the same string may be appended twice', {
  property: oneAtATime,
  hint: 'a duplicate is recognized by its key and value, not by its request number; an empty value is taken for a missing one',
  minimum: { operations: 3 * ODD_TEXTS.length },
  shortRuns: KVAPPEND_INPUTS,
  async run({ cluster }) {
    await firstOperations(cluster, APPENDS);
    const [writer, reader] = [cluster.clerk(), cluster.clerk()];
    const keys = asKeys(cluster.world, ODD_TEXTS);
    for (const [i, key] of keys.entries()) {
      const text = known(ODD_TEXTS[i], 'odd text');
      await writer.append(key, text);
      await writer.append(key, text);
    }
    for (const key of keys) await reader.get(key);
  },
});
