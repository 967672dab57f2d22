import type { NodeRuntime } from 'labs/runtime';
import { type BlockHeader, blockHashOf, challengeOf, numberOfHash } from './block.ts';
import { hashOf } from './hash.ts';

/** The part of a block on which miners work. */
export type Challenge = Omit<BlockHeader, 'nonce'>;

/** Finds nonces, and checks them. */
export interface ProofOfWork {
  isProof(header: BlockHeader): Promise<boolean>;
  /** Works on a block until a nonce is found. A new search ends the earlier one, which then resolves to undefined. */
  search(challenge: Challenge): Promise<string | undefined>;
}

const BATCH_MS = 100;

/** Finds nonces by really trying one after the other. */
export class Hashing implements ProofOfWork {
  readonly #batchMs: number;
  readonly #attemptsPerBatch: number;
  #current: Challenge | undefined;

  constructor(hashesPerS: number) {
    this.#batchMs = Math.max(BATCH_MS, 1_000 / hashesPerS);
    this.#attemptsPerBatch = Math.round((hashesPerS * this.#batchMs) / 1_000);
  }

  async isProof(header: BlockHeader): Promise<boolean> {
    return numberOfHash(blockHashOf(header)) <= numberOfHash(header.target);
  }

  async search(challenge: Challenge): Promise<string | undefined> {
    this.#current = challenge;
    const content = challengeOf(challenge);
    const target = numberOfHash(challenge.target);
    // Miners begin at different nonces. Otherwise two miners of the same block would repeat each other's work.
    for (let nonce = Math.floor(Math.random() * 2 ** 32); ;) {
      await new Promise((resolve) => setTimeout(resolve, this.#batchMs));
      if (this.#current !== challenge) return undefined;
      for (let i = 0; i < this.#attemptsPerBatch; i++, nonce++) {
        if (numberOfHash(hashOf([content, String(nonce)])) <= target) return String(nonce);
      }
    }
  }
}

/**
 * Work that is not really done. The simulation decides when a node with its share of the hash power would have found a
 * nonce, and hands out a mark that it can recognize. Nobody can invent such a mark.
 */
export class GrantedWork implements ProofOfWork {
  readonly #runtime: Pick<NodeRuntime, 'request'>;

  constructor(runtime: Pick<NodeRuntime, 'request'>) {
    this.#runtime = runtime;
  }

  async isProof(header: BlockHeader): Promise<boolean> {
    return (await this.#runtime.request('pow.check', [challengeOf(header), header.target, header.nonce])) === true;
  }

  async search(challenge: Challenge): Promise<string | undefined> {
    const nonce = await this.#runtime.request('pow.search', [challengeOf(challenge), challenge.target]);
    return typeof nonce === 'string' ? nonce : undefined;
  }
}
