import { known } from '../../../base/assert.ts';
import type { System } from '../system.ts';

const SHARDS = 2;

function cops(variant: Pick<System, 'id' | 'title' | 'claims' | 'tradeOff'>, { isEventual = false } = {}): System {
  return {
    ...variant,
    // A server that crashes loses its data. The paper replicates servers within a data centre, which is left out here.
    tolerates: ['partition', 'delivery'],
    steps: ['read', 'write'],
    severalSteps: 'reads',
    programs: { module: 'cops' },
    sizes: { of: 'servers per data centre', usual: SHARDS, all: [1, 2, 4, 8] },
    deploy(deployment, clients, size = SHARDS) {
      const { sites } = deployment;
      const centres = sites.map((_, site) => deployment.nextIds(size, site * size));
      const servers = centres.flatMap((local, site) =>
        local.map((number, shard) => {
          const remote = centres.filter((centre) => centre !== local).map((centre) => centre[shard]);
          const options = { number, local, remote, isEventual };
          return deployment.addServer(`${sites[site]} shard ${shard}`, 'server', options, site);
        }),
      );
      return {
        servers,
        clients: deployment.addClients(clients, (i) => ({
          local: centres[i % sites.length],
          hasTransactions: !isEventual,
        })),
        // All servers are alike: the first one has as many clients as any other.
        roles: { server: () => known(servers[0], 'server') },
      };
    },
  };
}

export const copsGt = cops({
  id: 'cops',
  title: 'COPS-GT',
  claims: ['causal-plus', 'convergence'],
  tradeOff: () => 'never waits for another site, but reads may be stale',
});

/** The system on which COPS improves: values appear in the order in which they happen to arrive. */
export const eventual = cops(
  { id: 'eventual', title: 'eventual consistency (COPS without its dependencies)', claims: ['convergence'] },
  { isEventual: true },
);
