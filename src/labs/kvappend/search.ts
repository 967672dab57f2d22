import { known } from '../../base/assert.ts';
import type { LabTest } from '../../testkit/lab-test/lab-test.ts';
import { defineSearch } from '../../testkit/search/define-search.ts';
import { Draws } from '../../testkit/search/draws.ts';
import { OF_MESSAGES, type SearchFault, TO_OUTSIDERS } from '../../testkit/search/search-faults.ts';
import { searchOneServer } from '../../testkit/search/services/one-server-search.ts';
import { appendWorkload, Texts } from '../../testkit/search/services/workloads.ts';
import type { KvappendCluster } from './cluster.ts';
import { oneAtATime } from './contract.ts';
import { KVAPPEND } from './lab.ts';
import { crowdOfReaders, crowdOfWriters, expectGrowth, type MemoryWork } from './memory.ts';

/** No request is late or duplicated: a server may forget a request as soon as its clerk says that it has the answer. */
const FAULTS: Readonly<Record<string, SearchFault>> = Object.fromEntries(
  ['drop requests', 'drop replies', 'delay replies', 'unreachable', 'replies lost'].map((name) => [
    name,
    known(OF_MESSAGES[name] ?? TO_OUTSIDERS[name], `fault ${name}`),
  ]),
);

/** A crowd that is large enough to weigh costs as much as ten runs. */
const CROWD_SHARE = 0.12;
/** Room for the tables, and for what Go's runtime keeps. */
const SLACK_BYTES = 20_000;
const BYTES_PER_CLIENT = 1_000;
/** Only a value that is much larger than the slack shows whether it is freed. */
const LARGE_CHARS = 60_000;

/**
 * The most memory that a server needs: the values, and the last append of each client with its answer. A buffer that
 * grows may have twice the room.
 */
function bytesNeeded({ history }: KvappendCluster): number {
  const values = new Map<string, number>();
  const appends = new Map<unknown, number>();
  const clients = new Set<unknown>();
  for (const { clientId, input, output = '' } of history.operations()) {
    clients.add(clientId);
    if (input.op === 'get') values.set(input.key, Buffer.byteLength(output));
    if (input.op === 'append') appends.set(clientId, Buffer.byteLength(output + input.value));
  }
  const bytes = [...values.values(), ...appends.values()].reduce((sum, each) => sum + each, 0);
  return SLACK_BYTES + BYTES_PER_CLIENT * clients.size + 2 * bytes;
}

function drawWork(draws: Draws): MemoryWork {
  const clients = draws.clients([1, 8]);
  const texts = new Texts(draws, { clients, largeShare: 0.05 });
  return {
    growthBytesMax: bytesNeeded,
    async work(one, other, cluster) {
      const workload = appendWorkload(() => cluster.clerk(), draws, texts);
      await searchOneServer(cluster, draws, {
        workload,
        clients,
        faults: { disturbsNetwork: false, ownFaults: FAULTS },
        async verify(clerk) {
          for (const key of texts.keys) await clerk.get(key);
        },
      });
      const { random } = draws;
      const key = texts.key();
      if (random.chance(0.5)) await one.put(key, texts.value().padEnd(LARGE_CHARS, '.'));
      for (let n = random.int(1, 6); n > 0; n--) {
        await random.pick([one, other])[random.pick(['get', 'put', 'append'] as const)](key, texts.value());
      }
      // The history tells the size of the last value by this get.
      await cluster.clerk().get(key);
    },
  };
}

export const kvappendSearch: LabTest = defineSearch(KVAPPEND, {
  part: 'kvappend',
  runs: { typeScript: 2, go: 2 },
  events: 40_000,
  property: oneAtATime,
  minimum: { operations: 12 },
  async run({ cluster }) {
    const draws = new Draws(cluster.world);
    await expectGrowth(cluster, drawWork(draws));
    if (draws.random.chance(CROWD_SHARE))
      await expectGrowth(cluster, draws.random.pick([crowdOfWriters, crowdOfReaders]));
  },
});
