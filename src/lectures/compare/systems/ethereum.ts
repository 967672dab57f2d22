import { known } from '../../../base/assert.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Deployment, System } from '../system.ts';
import { addMiners } from './miners.ts';

/** The settings of an Ethereum. */
export interface EthereumSettings {
  /** Number of blocks that confirm a transaction, including its own, before it counts. */
  confirmations: number;
  /** Average time between blocks, ms. */
  blockIntervalMs: number;
  /** Number of honest full nodes, which all mine. */
  peers: number;
  /** Share of all hash power of a miner that uses what it knows, below 1; 0 when there is none. */
  insiderShare: number;
  /** Most gas of all transactions of a block. */
  maxBlockGas: number;
}

/** Adds the full nodes, each of which runs every transaction. An insider is the last one. */
export function addFullNodes(
  deployment: Deployment,
  { peers, insiderShare, blockIntervalMs, maxBlockGas }: EthereumSettings,
  grants: Readonly<Record<string, number>>,
): SimNode[] {
  const adversary = { name: 'insider', share: insiderShare };
  const miners = { peers, blockIntervalMs, ...(insiderShare > 0 && { adversary }) };
  return addMiners(deployment, miners, { retargetBlocks: 2_016, reward: 2_000, maxBlockGas, grants }).peers;
}

/** Adds a person's wallet, which trusts the nearest full node. */
export function addWallet(
  deployment: Deployment,
  { program, seed, place }: { program: string; seed: string; place: number },
  peers: readonly SimNode[],
  { confirmations, blockIntervalMs }: EthereumSettings,
): SimNode {
  const nearestFirst = peers.map((_, i) => known(peers[(place + i) % peers.length], 'peer').id);
  const options = { peers: nearestFirst, seed, confirmations, pollMs: blockIntervalMs / 4 };
  return deployment.addClient(seed, program, options, place);
}

export const ETHEREUM_BLOCK_INTERVAL_MS = 13_000;

const USUAL: EthereumSettings = {
  confirmations: 6,
  blockIntervalMs: ETHEREUM_BLOCK_INTERVAL_MS,
  peers: 3,
  insiderShare: 0,
  maxBlockGas: 30_000_000,
};

/** Wei of each client at first. */
const WEALTH = 10 ** 12;

/** A bank in a contract. A request is a transaction, and counts after six blocks. */
export const ethereum: System = {
  id: 'ethereum',
  title: 'Ethereum, a bank in a contract',
  // As with Bitcoin: holds for confirmed blocks, and a read may miss the latest one.
  claims: ['serializability', 'sequential-consistency'],
  tolerates: ['crash', 'delivery'],
  // A contract holds numbers, and no long values: every word of storage is dear.
  steps: ['read', 'add'],
  severalSteps: 'always',
  // A second for other systems corresponds to six blocks here.
  timeScale: (USUAL.confirmations * USUAL.blockIntervalMs) / 1_000,
  programs: { module: 'ethereum' },
  clientNodes: 3,
  deploy(deployment, count) {
    const { world } = deployment;
    const seeds = Array.from({ length: count }, (_, i) => `client ${i}`);
    const peers = addFullNodes(deployment, USUAL, Object.fromEntries(seeds.map((seed) => [seed, WEALTH])));
    const clients = seeds.map((seed, i) => addWallet(deployment, { program: 'client', seed, place: i }, peers, USUAL));
    return {
      servers: peers,
      clients,
      roles: { peer: () => known(peers[0], 'peer') },
      warmUpMs: 1_000,
      async prepare() {
        const accounts = JSON.parse((await world.call(known(clients[0], 'client'), 'deploy', [])) as string);
        await Promise.all(clients.map((client) => world.call(client, 'use', [accounts])));
      },
    };
  },
};
