import { type AnyBlock, type Block, blockHashOf, rootOf, workOf } from './block.ts';
import type { ChainRules } from './rules.ts';

/** A block with its place in the tree. */
export interface Link<B extends AnyBlock = Block> {
  readonly hash: string;
  readonly block: B;
  readonly height: number;
  /** Total work of this block and all blocks before it. */
  readonly work: bigint;
  readonly parent: Link<B> | undefined;
}

/** All blocks that descend from the first one, with their forks. */
export class BlockTree<B extends AnyBlock = Block> {
  readonly genesis: Link<B>;
  readonly #links = new Map<string, Link<B>>();

  constructor(genesis: B) {
    this.genesis = this.#link(genesis, undefined);
  }

  get size(): number {
    return this.#links.size;
  }

  get(hash: string): Link<B> | undefined {
    return this.#links.get(hash);
  }

  add(block: B, parent: Link<B>): Link<B> {
    return this.#link(block, parent);
  }

  /** All blocks in the order of their arrival. */
  links(): IterableIterator<Link<B>> {
    return this.#links.values();
  }

  #link(block: B, parent: Link<B> | undefined): Link<B> {
    const hash = blockHashOf(block.header);
    const link: Link<B> = {
      hash,
      block,
      height: parent === undefined ? 0 : parent.height + 1,
      work: (parent?.work ?? 0n) + workOf(block.header.target),
      parent,
    };
    this.#links.set(hash, link);
    return link;
  }
}

export function genesisBlock({ genesis, firstTarget }: ChainRules): Block {
  const transactions = [{ inputs: [], outputs: genesis, signatures: {}, height: 0 }];
  const header = { prevHash: '', root: rootOf(transactions), timeMs: 0, target: firstTarget, nonce: '' };
  return { header, transactions };
}

/** The block at a height, on the chain that ends with a link; undefined above that link. */
export function ancestorAt<B extends AnyBlock>(link: Link<B>, height: number): Link<B> | undefined {
  let ancestor: Link<B> | undefined = link;
  while (ancestor !== undefined && ancestor.height > height) ancestor = ancestor.parent;
  return ancestor?.height === height ? ancestor : undefined;
}

/** The last block that two chains have in common. */
export function forkOf<B extends AnyBlock>(a: Link<B>, b: Link<B>): Link<B> {
  let left = a;
  let right = b;
  while (left !== right) {
    if (left.height >= right.height) left = left.parent as Link<B>;
    else right = right.parent as Link<B>;
  }
  return left;
}

/** The blocks after `from`, up to its descendant `to`. */
export function pathBetween<B extends AnyBlock>(from: Link<B>, to: Link<B>): Link<B>[] {
  const path: Link<B>[] = [];
  for (let link = to; link !== from; link = link.parent as Link<B>) path.push(link);
  return path.reverse();
}

/**
 * Hashes from the tip down to the first block, at first of every block, then in growing steps. With them, a peer finds
 * a fork in one message.
 */
export function locatorOf(tip: Link<AnyBlock>): string[] {
  const hashes: string[] = [];
  let step = 1;
  for (let link: Link<AnyBlock> | undefined = tip; link !== undefined;) {
    hashes.push(link.hash);
    if (hashes.length > 8) step *= 2;
    if (link.height === 0) break;
    link = ancestorAt(link, Math.max(0, link.height - step));
  }
  return hashes;
}
