import { SERVER } from '../../harness/machine/machine.ts';
import type { FaultClass, System } from '../system.ts';

interface Variant {
  id: string;
  title: string;
  tolerates: readonly FaultClass[];
  isBestEffort: boolean;
  handlerMs?: number;
}

function oneServer({ id, title, tolerates, isBestEffort, handlerMs = 0 }: Variant): System {
  return {
    id,
    title,
    claims: ['linearizability'],
    tolerates,
    steps: ['read', 'write', 'append'],
    severalSteps: 'never',
    programs: { module: 'rpc' },
    deploy(deployment, clients) {
      const site = deployment.siteAt(0);
      const server = deployment.add({
        name: 'server',
        program: 'server',
        options: { handlerMs },
        site,
        machine: SERVER,
      });
      return {
        servers: [server],
        clients: deployment.addClients(clients, () => ({ server: server.id, isBestEffort })),
        // A call that has failed may have been executed, or may be executed later.
        perform: async (client, request) => (await deployment.request(client, request)) ?? undefined,
        roles: { server: () => server },
        warmUpMs: 0,
      };
    },
  };
}

export const atMostOnce = oneServer({
  id: 'at-most-once',
  title: 'one server, at-most-once RPC',
  tolerates: ['crash', 'crashes', 'partition', 'delivery', 'power-cut', 'client-crash'],
  isBestEffort: false,
});

/** A server whose handlers take longer than its clients wait. */
export const slowServer = oneServer({
  id: 'slow-server',
  title: 'one slow server, at-most-once RPC',
  tolerates: [],
  isBestEffort: false,
  handlerMs: 1_000,
});

/** Requests may be executed twice, or long after the client has given up. */
export const bestEffort = oneServer({
  id: 'best-effort',
  title: 'one server, best-effort RPC',
  tolerates: [],
  isBestEffort: true,
});
