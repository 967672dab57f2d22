import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';

export interface TreeBlock {
  hash: string;
  /** The hash of the block before; empty for the first block. */
  parent: string;
  height: number;
  /** Its payments in words, such as `Y→Z`. */
  payments: readonly string[];
}

/** The blocks that some peers know, with all their forks. */
export interface BlockTree {
  /** Every block stands after its parent. */
  blocks: readonly TreeBlock[];
  /** The last block of the chain in which each peer believes. */
  tips: readonly { name: string; hash: string }[];
}

/** The answer of a peer to the call `tree`. */
interface PeerTree {
  blocks: TreeBlock[];
  tip: string;
  /** An attacker's own chain, while it is secret. */
  secretTip?: string;
}

/**
 * Asks the running peers for their blocks.
 *
 * @param people the seeds of the keys that have names in payments.
 * @param nameOf the name of a peer. Several peers may share one.
 */
export async function readBlockTree(
  world: World,
  { peers, people }: { peers: readonly SimNode[]; people: readonly string[] },
  nameOf: (peer: SimNode) => string | undefined,
): Promise<BlockTree> {
  const blocks = new Map<string, TreeBlock>();
  const tips = new Map<string, BlockTree['tips'][number]>();
  for (const peer of peers) {
    const answer = await world.call(peer, 'tree', [people]);
    if (answer === undefined) continue;
    const { blocks: own, tip, secretTip } = JSON.parse(answer) as PeerTree;
    for (const block of own) if (!blocks.has(block.hash)) blocks.set(block.hash, block);
    const name = nameOf(peer);
    if (name !== undefined) tips.set(`${name} ${tip}`, { name, hash: tip });
    if (secretTip !== undefined) tips.set(secretTip, { name: 'secret fork', hash: secretTip });
  }
  return { blocks: [...blocks.values()], tips: [...tips.values()] };
}
