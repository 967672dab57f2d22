import type { LectureSystem } from '../../compare/system.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Question } from '../question.ts';

const twoReplicas: LectureSystem = {
  id: 'two-replicas',
  title: 'a storage service with two replicas',
  programs: { module: 'two-replicas' },
  deploy(deployment) {
    const options = { servers: [deployment.nextId, deployment.nextId + 1] };
    const servers = ['S1', 'S2'].map((name) =>
      deployment.add({ name, program: 'server', options, site: deployment.siteAt(0) }),
    );
    return { servers, clients: deployment.addClients(4, () => options), warmUpMs: 1 };
  },
};

export const twoWriters: Question = {
  id: 'two-writers',
  question:
    'What if clients sent every write to both replicas, and read at either? C1 writes x = 1 while C2 writes x = 2. Afterwards C3 reads at S1, and C4 at S2.',
  whatIf: true,
  system: twoReplicas,
  topology: rack,
  async play(stage) {
    const [c1, c2, c3, c4] = stage.system.clients as [SimNode, SimNode, SimNode, SimNode];
    const [s1, s2] = stage.system.servers as [SimNode, SimNode];
    stage.name({ C3: c3, C1: c1, S1: s1, S2: s2, C2: c2, C4: c4 });
    stage.delay(c1, s2, 5);
    stage.delay(c2, s1, 5);
    await Promise.all([stage.call(c1, 'write', 1), stage.call(c2, 'write', 2)]);
    return `C3 reads ${await stage.call(c3, 'read', 'S1')}, and C4 reads ${await stage.call(c4, 'read', 'S2')}`;
  },
  answer: 'C3 reads 2, and C4 reads 2',
  ruleOff: {
    rule: 'a primary puts the writes into one order for all replicas (lecture 3)',
    bug: 'Clients send their writes to both replicas in parallel.',
    patches: [
      {
        file: 'two-replicas.ts',
        find: "rpc(servers[0], 'Write', value)",
        replace: "Promise.all(servers.map((each) => rpc(each, 'Store', value)))",
      },
    ],
  },
  anomaly: 'C3 reads 2, and C4 reads 1',
};
