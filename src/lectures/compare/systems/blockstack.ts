import { known } from '../../../base/assert.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { DeployedLectureSystem, Deployment, System } from '../system.ts';
import { addPeers, type BitcoinSettings, bitcoin } from './bitcoin.ts';

const { blockIntervalMs, confirmations, ...settings } = bitcoin.settings as unknown as BitcoinSettings;
/** Number of coins that every user has at first. */
const COINS = 10 ** 9;

/**
 * Adds Bitcoin's peers; a name server and an Atlas server at each site; two Gaia servers; and the users.
 *
 * @param users seeds of their keys.
 * @param serverOf user → number of the name server that the user trusts; by default the one at the user's site.
 */
export function addBlockstack(
  deployment: Deployment,
  users: readonly string[],
  serverOf = (user: number) => user,
): DeployedLectureSystem {
  const { sites } = deployment;
  const grants = users.map((seed) => ({ seed, amount: COINS }));
  const { peers, chain } = addPeers(deployment, { ...settings, blockIntervalMs, confirmations }, grants);
  const nameServers = sites.map((_, i) => {
    const neighbours = [peers[i], peers[(i + 1) % peers.length]].map((peer) => (peer as SimNode).id);
    return deployment.add(`name server ${i}`, 'nameServer', { neighbours, chain, confirmations }, i);
  });
  const ids = deployment.nextIds(sites.length);
  const atlases = ids.map((me, i) =>
    deployment.add(`atlas ${i}`, 'atlas', { others: ids.filter((id) => id !== me) }, i),
  );
  const [gaia, otherGaia] = [0, 1].map((i) => deployment.add(`gaia ${i}`, 'gaia', {}, i)) as [SimNode, SimNode];
  const clients = users.map((seed, i) => {
    const nameServer = known(nameServers[serverOf(i) % sites.length], 'name server').id;
    const atlas = known(atlases[i % sites.length], 'Atlas server').id;
    return deployment.addClient(
      seed,
      'client',
      { seed, nameServer, atlas, gaia: gaia.id, blockIntervalMs, confirmations },
      i,
    );
  });
  return {
    servers: [...nameServers, ...atlases, gaia, otherGaia, ...peers],
    clients,
    warmUpMs: 1_000,
  };
}

export const blockstack: System = {
  id: 'blockstack',
  title: 'Blockstack: names in Bitcoin’s chain',
  // Holds for confirmed records. Name servers hear of a block at different times.
  claims: ['sequential-consistency'],
  tolerates: ['crash', 'delivery'],
  steps: ['read', 'create'],
  // A run of 20 s becomes ten hours, in which a registration takes more than one.
  timeScale: (bitcoin.timeScale as number) / 2,
  clientNodes: 9,
  programs: { module: 'blockstack' },
  deploy(deployment, clients) {
    const users = Array.from({ length: clients }, (_, i) => `user ${i}`);
    const deployed = addBlockstack(deployment, users);
    return { ...deployed, roles: { 'name server': () => known(deployed.servers[0], 'name server') } };
  },
};
