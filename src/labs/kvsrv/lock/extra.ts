import { background, TestList } from '../../../testkit/verbs.ts';
import { mutualExclusion } from './contract.ts';
import { LOCK } from './lab.ts';
import { LOCK_RUNS } from './short-runs.ts';

/** Our own tests of the lock. */
export const tests = new TestList(LOCK, 'kvsrv', { isExtra: true });

const CLIENTS = 3;
const TURNS = 24;
/** Clients that look for the lock every 100 ms need more turns. */
const TURNS_MAX = 10 * TURNS;
const USES_MIN = 4 * CLIENTS;
const DEAF_MS = [5, 80] as const;
const PAUSE_MS = [5, 40] as const;

tests.add('lock-lost-replies', 'lock: acquiring and releasing work when replies are lost', {
  drawsOvertaking: true,
  property: mutualExclusion,
  hint: 'ErrMaybe from a put is taken for success or for failure, without reading the key again to see who holds the lock',
  faults: ['the server’s replies lost for one client after another, while requests still arrive'],
  minimum: { uses: USES_MIN, faults: { cut: 2 * TURNS } },
  shortRuns: LOCK_RUNS,
  async run({ cluster }) {
    // This test checks nothing else.
    cluster.isSecondHolderFurtherCheck = false;
    const clients = Array.from({ length: CLIENTS }, () => cluster.newClient());
    let isOver = false;
    const work = clients.map(async (client) => {
      while (!isOver) await cluster.takeOnce(client, 'l');
    });
    const allDone = background(Promise.all(work));
    const isEnough = (turn: number) => turn >= TURNS && (turn >= TURNS_MAX || cluster.uses.completed >= USES_MIN);
    for (let turn = 0; !isEnough(turn); turn++) {
      const { node } = clients[turn % CLIENTS]!;
      const letHear = cluster.cut({ from: cluster.server, to: node }).stop;
      await cluster.sleep(cluster.random.between(...DEAF_MS));
      letHear();
      await cluster.sleep(cluster.random.between(...PAUSE_MS));
    }
    isOver = true;
    await cluster.soon(allDone);
  },
});
