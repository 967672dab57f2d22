import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { DeployedLectureSystem, Deployment, System } from '../system.ts';

/** Time in which the superuser makes the file system, ms. */
const FORMAT_MS = 1_000;

/** A user's name, and what differs from the usual client: options, and the program. */
export type SundrUser = readonly [name: string, options?: object, program?: string];

/**
 * Adds the server, a client for each user, and the superuser, who makes the file system.
 *
 * @param isLog true for the strawman, whose file system is a log that nobody has to make.
 */
export function addUsers(
  deployment: Deployment,
  users: readonly SundrUser[],
  { isLog = false } = {},
): DeployedLectureSystem {
  const server = deployment.addServer('server', 'server', { isLog });
  const add = (name: string, program: string, options: object, place = 0) =>
    deployment.addClient(name, program, { user: name, server: server.id, ...options }, place);
  const clients = users.map(([name, options = {}, program = isLog ? 'strawman' : 'client'], i) =>
    add(name, program, options, i),
  );
  if (!isLog) clients.push(add('root', 'superuser', { users: users.map(([name]) => name) }));
  return { servers: [server], clients, warmUpMs: FORMAT_MS };
}

/** The users are numbered as the clients of a comparison, so that their version vectors can be checked. */
const USERS = [['0'], ['1'], ['2']] as const;

export const sundr: System = {
  id: 'sundr',
  title: 'SUNDR: files on an untrusted server',
  claims: ['fork-consistency'],
  tolerates: ['crash', 'partition', 'delivery', 'power-cut', 'lies'],
  steps: ['read', 'write', 'add'],
  severalSteps: 'always',
  // One user acts at a time, and every user checks the signatures of all others.
  timeScale: 6,
  load: { clientsMax: USERS.length, requestsMax: 200 },
  programs: { module: 'sundr' },
  deploy(deployment) {
    const deployed = addUsers(deployment, USERS);
    const [server] = deployed.servers as [SimNode];
    const attack = (id: string) => void deployment.world.call(server, 'attack', [id, { victim: '2', author: '0' }]);
    return {
      ...deployed,
      roles: { server: () => server },
      actions: {
        'forking-server': () => {
          attack('fork');
          return () => attack('join');
        },
        'stale-server': () => {
          attack('old-state');
          return () => attack('join');
        },
      },
    };
  },
};
