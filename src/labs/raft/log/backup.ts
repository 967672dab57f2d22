import { known } from '../../../base/assert.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { isBeforeEdition } from '../../lab-test/edition.ts';
import type { RaftCluster } from '../cluster.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { fastBackup } from '../properties.ts';

const ENTRIES = 50;
/** A leader needs a few RPCs to find where the log of a lagging server diverges, and a few to send the rest. */
const CATCH_UP_RPCS = 25;
/** The allowance of the first edition for heartbeats and elections. */
const OTHER_RPCS_PER_S = 20;

export const backup = defineRaftTest({
  name: 'raft/log/backup',
  title: 'leader backs up quickly over incorrect follower logs',
  property: fastBackup,
  servers: 5,
  faults: ['leaders disconnected with many uncommitted entries'],
  minimum: { commits: 2 * ENTRIES + 2, elections: 3, faults: { isolate: 8 } },
  async run({ cluster }) {
    await cluster.agree();

    // A leader and one follower collect entries that cannot be committed.
    const first = await cluster.electedLeader();
    const [a, b, c, d] = [1, 2, 3, 4].map((steps) => cluster.next(first, steps)) as [
      SimNode,
      SimNode,
      SimNode,
      SimNode,
    ];
    cluster.disconnect(b, c, d);
    await cluster.startMany(first, ENTRIES);
    await cluster.elapse(500);

    // The other three commit as many.
    cluster.disconnect(first, a);
    cluster.connect(b, c, d);
    await agreeMany();

    // One of the three is cut off; the remaining two collect more that cannot be committed.
    const second = await cluster.electedLeader();
    const other = cluster.next(first, 2) === second ? c : b;
    cluster.disconnect(other);
    await cluster.startMany(second, ENTRIES);
    await cluster.elapse(500);

    // The first leader, its follower and the one that was cut off have three different logs.
    cluster.disconnect(...cluster.servers);
    cluster.connect(first, a, other);
    await agreeMany();

    // Everybody is back. The two servers with wrong entries must come up to date quickly.
    const lagging = [b, c, d].filter((server) => server !== other);
    const countRequests = watchRequests(cluster);
    const startMs = cluster.world.nowMs;
    cluster.heal();
    await cluster.agree();
    // Servers that are up to date get the requests that have nothing to do with backing up.
    const usual = Math.max(...cluster.others(...lagging).map(countRequests));
    const seconds = (cluster.world.nowMs - startMs) / 1000;
    const allowed =
      CATCH_UP_RPCS + (isBeforeEdition(2, cluster.world.variation) ? Math.floor(OTHER_RPCS_PER_S * seconds) : usual);
    for (const server of lagging.filter((each) => countRequests(each) > allowed)) {
      // The hand-out asks for this optimisation in the part on persistence.
      cluster.failBeyondCourse('later part', fastBackup, {
        message: `${server.spec.name} took too many RPCs to catch up`,
        expected: `at most ${allowed} different requests to a server whose last ${ENTRIES} entries conflict with the leader’s`,
        actual: `${countRequests(server)}`,
      });
    }

    async function agreeMany(): Promise<void> {
      for (let i = 0; i < ENTRIES; i++) await cluster.agree();
    }
  },
});

/** Counts the requests to each server from now on. A request that is repeated, as heartbeats are, counts once. */
function watchRequests({ world, servers }: RaftCluster): (server: SimNode) => number {
  const requests = new Map(servers.map((server) => [server, new Set<string>()]));
  world.observers.add({ onArrival: ({ to, args }) => void requests.get(to)?.add(args) });
  return (server) => known(requests.get(server), 'server of the group').size;
}
