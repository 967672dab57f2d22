import { type Block, blockHashOf, rootOf } from './block.ts';
import { ancestorAt, BlockTree, genesisBlock, type Link } from './block-tree.ts';
import type { Chain, Template } from './chain.ts';
import { checkHeader, medianTimeMs, nextTarget } from './check-header.ts';
import { blockBytesOf, checkSize, InvalidBlock, Ledger } from './ledger.ts';
import { Mempool } from './mempool.ts';
import { merkleProof } from './merkle.ts';
import type { Proof } from './messages.ts';
import { type ChainRules, Rejected, rewardAt } from './rules.ts';
import { idOf, type Transaction } from './transaction.ts';
import { isBlock, isTransaction } from './well-formed.ts';

/** Number of blocks that are kept while their predecessor is missing. */
const MAX_ORPHANS = 100;

/** The knowledge of one peer: all blocks, the chain with the most work, and the waiting transactions. */
export class Blockchain implements Chain<Block, Transaction> {
  readonly tree: BlockTree;
  readonly ledger: Ledger;
  readonly mempool: Mempool;
  readonly isBlock = isBlock;
  readonly isTransaction = isTransaction;
  readonly idOf = idOf;
  readonly #rules: ChainRules;
  readonly #seen = new Set<string>();
  readonly #invalid = new Set<Link>();
  /** Blocks without a predecessor, by the predecessor's hash. */
  readonly #orphans = new Map<string, Block[]>();
  /** Number of confirmations → ledger of the same chain that many blocks back. */
  readonly #confirmed = new Map<number, Ledger>();

  constructor(rules: ChainRules) {
    this.#rules = rules;
    this.tree = new BlockTree(genesisBlock(rules));
    this.ledger = new Ledger(this.tree, rules, this.#seen);
    this.mempool = new Mempool(this.ledger, rules, this.#seen);
  }

  /** The last block of the chain that this peer believes in. */
  get tip(): Link {
    return this.ledger.at;
  }

  /**
   * Adds a block whose nonce has been checked.
   *
   * @returns the blocks that now have a place in the tree: this one, and blocks that waited for it. Empty when this
   * block has to wait as well.
   * @throws Rejected
   */
  add(block: Block, nowMs: number): Block[] {
    const hash = blockHashOf(block.header);
    if (this.tree.get(hash) !== undefined) return [];
    const parent = this.tree.get(block.header.prevHash);
    if (parent === undefined) {
      this.#keepOrphan(block);
      return [];
    }
    if (this.#invalid.has(parent)) throw new Rejected('the block follows one that is not valid');
    checkHeader(block.header, parent, this.#rules, nowMs);
    if (rootOf(block.transactions) !== block.header.root) throw new Rejected('the block is not what its hash says');
    checkSize(block, this.#rules);
    const link = this.tree.add(block, parent);
    this.#follow(link);
    if (this.#invalid.has(link)) throw new Rejected('the block or one before it is not valid');
    const waiting = this.#orphans.get(hash) ?? [];
    this.#orphans.delete(hash);
    return [block, ...waiting.flatMap((orphan) => this.#addOrphan(orphan, nowMs))];
  }

  #addOrphan(block: Block, nowMs: number): Block[] {
    try {
      return this.add(block, nowMs);
    } catch (error) {
      if (error instanceof Rejected) return [];
      throw error;
    }
  }

  #keepOrphan(block: Block): void {
    const siblings = this.#orphans.get(block.header.prevHash) ?? [];
    if (siblings.some(({ header }) => blockHashOf(header) === blockHashOf(block.header))) return;
    this.#orphans.set(block.header.prevHash, [...siblings, block]);
    if (this.#orphans.size > MAX_ORPHANS) this.#orphans.delete(this.#orphans.keys().next().value as string);
  }

  /**
   * Switches to another chain if it holds more work. Of two chains with the same work, the peer keeps the one that it
   * heard of first.
   */
  #follow(link: Link): void {
    if (link.work <= this.tip.work) return;
    const abandoned: Transaction[][] = [];
    for (let best: Link = link; best !== this.tip;) {
      try {
        this.ledger.moveTo(best, (transactions) => abandoned.unshift(transactions.slice(1)));
      } catch (error) {
        if (!(error instanceof InvalidBlock)) throw error;
        this.#condemn(error.link);
        best = this.#best();
      }
    }
    this.mempool.rebase(abandoned.flat());
  }

  /** Marks a block and all its descendants as invalid. */
  #condemn(link: Link): void {
    this.#invalid.add(link);
    for (const other of this.tree.links()) {
      if (other.parent !== undefined && this.#invalid.has(other.parent)) this.#invalid.add(other);
    }
  }

  #best(): Link {
    let best = this.tree.genesis;
    for (const link of this.tree.links()) {
      if (!this.#invalid.has(link) && link.work > best.work) best = link;
    }
    return best;
  }

  /** The ledger of all transactions with at least this many confirmations. A transaction in the last block has one. */
  confirmedBy(confirmations: number): Ledger {
    const ledger = this.#confirmed.get(confirmations) ?? new Ledger(this.tree, this.#rules, this.#seen);
    this.#confirmed.set(confirmations, ledger);
    ledger.moveTo(ancestorAt(this.tip, Math.max(0, this.tip.height + 1 - confirmations)) as Link);
    return ledger;
  }

  /**
   * Number of blocks that confirm a transaction, including its own; 0 while the transaction waits; undefined when it is
   * unknown.
   */
  confirmationsOf(id: string): number | undefined {
    if (this.mempool.get(id) !== undefined) return 0;
    const link = this.#blockOf(id);
    return link && this.tip.height - link.height + 1;
  }

  /** The proof that a transaction is in the chain; undefined when the transaction is not. */
  proofOf(id: string): Proof | undefined {
    const link = this.#blockOf(id);
    if (link === undefined) return undefined;
    const ids = link.block.transactions.map(idOf);
    const place = ids.indexOf(id);
    return { block: link.hash, place, neighbours: merkleProof(ids, place) };
  }

  #blockOf(id: string): Link | undefined {
    let link: Link | undefined = this.tip;
    while (link?.block.transactions.every((transaction) => idOf(transaction) !== id)) link = link.parent;
    return link;
  }

  /** A template for the next block: it follows the tip and holds the waiting transactions that pay best. */
  template(payTo: string, nowMs: number): Template<Block> {
    const parent = this.tip;
    const height = parent.height + 1;
    const rewardOf = (amount: number): Transaction => ({
      inputs: [],
      outputs: [{ owner: payTo, amount }],
      signatures: {},
      height,
    });
    const reserved = blockBytesOf([rewardOf(Number.MAX_SAFE_INTEGER)]);
    const { transactions, fees } = this.mempool.select(this.#rules.maxBlockBytes - reserved);
    const all = [rewardOf(rewardAt(height, this.#rules) + fees), ...transactions];
    return {
      header: {
        prevHash: parent.hash,
        root: rootOf(all),
        timeMs: Math.max(nowMs, medianTimeMs(parent) + 1),
        target: nextTarget(parent, this.#rules),
      },
      transactions: all,
    };
  }
}
