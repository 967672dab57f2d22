import { defineRaftTest } from '../raft/define-raft-test.ts';
import { stateMachineSafety } from '../servers/properties.ts';
import { Swarm } from '../servers/swarm.ts';

const STEPS = 25;
const SETTLE_MS = 2_000;

/** Commands are proposed to everybody while faults of all kinds come and go. */
function anyFaults(part: string, options: { servers: number; crashes: boolean; takesSnapshots?: boolean }) {
  const { servers, crashes, takesSnapshots = false } = options;
  return defineRaftTest({
    name: `${part}/any-faults`,
    title: 'random faults of all kinds',
    property: stateMachineSafety,
    servers,
    takesSnapshots,
    isExtra: true,
    faults: ['every kind of fault that can be injected'],
    minimum: {},
    async run({ cluster }) {
      await cluster.elapse(500);
      await new Swarm(cluster, { crashes }).run(STEPS, () => {
        for (let i = 0; i < (takesSnapshots ? 6 : 2); i++) {
          const command = cluster.freshCommand();
          for (const server of cluster.servers) void cluster.start(server, command);
        }
      });
      await cluster.elapse(SETTLE_MS);
      await cluster.agree();
    },
  });
}

export const RAFT_FUZZ_TESTS = [
  anyFaults('raft/log', { servers: 5, crashes: false }),
  anyFaults('raft/persistence', { servers: 5, crashes: true }),
  anyFaults('raft/snapshots', { servers: 3, crashes: true, takesSnapshots: true }),
];
