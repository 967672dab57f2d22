import { known } from '../../../base/assert.ts';
import { LabsError } from '../../../base/errors.ts';
import type { Deployment, System } from '../system.ts';
import { addMiners } from './miners.ts';

/** Number of honest peers, distributed over the sites in turn. */
const PEERS = 5;
export const BLOCK_INTERVAL_MS = 600_000;
const TILLS = ['till 0', 'till 1', 'till 2'];
const TREASURY = 10 ** 12;

/** The settings of a Bitcoin. */
export interface BitcoinSettings {
  /** Number of blocks that confirm a payment, including its own, before it counts. */
  confirmations: number;
  /** Average time between blocks, ms. */
  blockIntervalMs: number;
  /** Share of all hash power that an attacker has, if there is one; below 1. */
  attackerShare: number;
  /** Number of blocks after which the difficulty follows the hash power. */
  retargetBlocks: number;
}

/** Six confirmations are the lecture's high confidence, an hour. */
const USUAL: BitcoinSettings = {
  confirmations: 6,
  blockIntervalMs: BLOCK_INTERVAL_MS,
  attackerShare: 0.75,
  retargetBlocks: 2_016,
};

interface Grant {
  seed: string;
  amount: number;
  memo?: { register: string; value: string };
}

/** Adds the honest peers, which mine, and an attacker, which begins to mine when it is called to attack. */
export function addPeers(deployment: Deployment, settings: BitcoinSettings, grants: readonly Grant[]) {
  const { attackerShare, blockIntervalMs, retargetBlocks } = settings;
  const miners = { peers: PEERS, adversary: { name: 'attacker', share: attackerShare }, blockIntervalMs };
  // Bitcoin's own rules, except for the first difficulty, and for those who own all coins at first.
  const { peers, chain } = addMiners(deployment, miners, {
    retargetBlocks,
    reward: 5_000_000_000,
    halvingBlocks: 210_000,
    maturityBlocks: 100,
    maxBlockBytes: 1_000_000,
    grants,
  });
  return { peers: peers.slice(0, PEERS), attacker: known(peers[PEERS], 'attacker'), chain };
}

/** Bitcoin with other settings than the usual ones. */
export function bitcoinWith(changes: Partial<BitcoinSettings>): System {
  const settings = { ...USUAL, ...changes };
  const { attackerShare, blockIntervalMs, confirmations } = settings;
  if (attackerShare >= 1) {
    throw new LabsError('bad-option', `an attacker with ${attackerShare} of the hash power leaves nothing to others`, {
      hint: 'attackerShare must be below 1; 0.5 means half of all hash power',
    });
  }
  return {
    id: 'bitcoin',
    alias: 'blockchain',
    tradeOff: () =>
      `needs no trusted server, but a write waits for ${confirmations} mined block${confirmations === 1 ? '' : 's'}`,
    title: `Bitcoin, ${confirmations === USUAL.confirmations ? 'six' : confirmations} confirmation${confirmations === 1 ? '' : 's'}`,
    // Holds for confirmed blocks. Peers hear of a block at different times, so a read may miss the latest block.
    claims: ['sequential-consistency'],
    tolerates: ['crash', 'delivery'],
    steps: ['read', 'write', 'add'],
    severalSteps: 'always',
    // A second for other systems corresponds to six blocks here: the time of a confirmed payment.
    timeScale: (USUAL.confirmations * blockIntervalMs) / 1_000,
    settings,
    with: bitcoinWith,
    programs: { module: 'bitcoin' },
    clientNodes: 9,
    deploy(deployment, clients) {
      const { world } = deployment;
      const memo = { register: 'treasury', value: '' };
      const grants = TILLS.map((seed) => ({ seed, amount: TREASURY, memo }));
      const { peers, attacker } = addPeers(deployment, settings, grants);
      const walletOf = (i: number) => ({
        peers: [...peers.slice(i % PEERS), ...peers.slice(0, i % PEERS)].map(({ id }) => id),
        confirmations,
        pollMs: blockIntervalMs / 10,
        tillSeeds: TILLS,
      });
      return {
        servers: peers,
        clients: deployment.addClients(clients, walletOf, 'wallet'),
        roles: { peer: () => known(peers[0], 'peer') },
        actions: {
          'attacker-majority': () => {
            // The attacker continues until it has won, which always happens if it has most of the hash power.
            void world.call(attacker, 'attack', [{ seeds: TILLS, confirmations: confirmations + 1 }]);
            return () => {};
          },
        },
        chain: { peers: [...peers, attacker], people: [] },
      };
    },
  };
}

export const bitcoin = bitcoinWith({});
