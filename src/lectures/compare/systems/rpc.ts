import type { System } from '../system.ts';

function oneServer(
  variant: Pick<System, 'id' | 'title' | 'tolerates'>,
  { isBestEffort = false, handlerMs = 0 } = {},
): System {
  return {
    ...variant,
    claims: ['linearizability'],
    steps: ['read', 'write', 'append'],
    programs: { module: 'rpc' },
    deploy(deployment, clients) {
      const server = deployment.addServer('server', 'server', { handlerMs });
      return {
        servers: [server],
        clients: deployment.addClients(clients, () => ({ server: server.id, isBestEffort })),
        roles: { server: () => server },
      };
    },
  };
}

export const atMostOnce = oneServer({
  id: 'at-most-once',
  title: 'one server, at-most-once RPC',
  tolerates: ['crash', 'crashes', 'partition', 'delivery', 'power-cut', 'client-crash'],
});

/** A server whose handlers take longer than its clients wait. */
export const slowServer = oneServer(
  { id: 'slow-server', title: 'one slow server, at-most-once RPC', tolerates: [] },
  { handlerMs: 1_000 },
);

/** Requests may be executed twice, or long after the client has given up. */
export const bestEffort = oneServer(
  { id: 'best-effort', title: 'one server, best-effort RPC', tolerates: [] },
  { isBestEffort: true },
);
