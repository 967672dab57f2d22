import type { Output } from './transaction.ts';

/** The rules for the time between blocks. */
export interface BlockRules {
  /** Average time between blocks, ms. Bitcoin: 10 minutes. */
  readonly blockIntervalMs: number;
  /** Number of blocks after which the difficulty follows the hash power. Bitcoin: 2016, two weeks. */
  readonly retargetBlocks: number;
  /** The target of the first blocks, see {@link BlockHeader}. */
  readonly firstTarget: string;
}

/** The rules on which all peers agree beforehand. A peer with other rules is on another chain (a hard fork). */
export interface ChainRules extends BlockRules {
  /** Reward of the first blocks, and number of blocks after which the reward is halved. Bitcoin: 50 coins, 210,000. */
  readonly reward: number;
  readonly halvingBlocks: number;
  /** Number of blocks that must follow a reward's own block before the reward can be spent. Bitcoin: 100. */
  readonly maturityBlocks: number;
  /** Greatest size of a block's transactions. Bitcoin: a megabyte, now a few. */
  readonly maxBlockBytes: number;
  /** Outputs of the first block. */
  readonly genesis: readonly Output[];
}

/** The miner's reward without fees. It shrinks, so that the number of coins is limited. */
export function rewardAt(height: number, { reward, halvingBlocks }: ChainRules): number {
  return Number(BigInt(reward) >> BigInt(Math.floor(height / halvingBlocks)));
}

/** The error for a transaction or a block that breaks a rule. */
export class Rejected extends Error {
  override name = 'Rejected';
}
