import { createHash } from 'node:crypto';
import { log } from '../../base/portable-math.ts';
import type { RandomStream } from '../../base/random.ts';
import { remembered } from '../../base/remembered.ts';
import type { SimNode } from '../nodes/sim-node.ts';
import type { Observer } from '../observer.ts';
import type { World } from '../world.ts';

interface Search {
  requestId: number;
  challenge: string;
  target: string;
}

/**
 * Proof of work without the work. A node that searches for a nonce finds one after a time of exponential distribution,
 * as if the node tried one nonce after the other. The mean is the work that the target asks for over the node's hash
 * power.
 *
 * Nodes send two requests. `pow.search [challenge, target]`, both hashes in hexadecimal, is answered with a nonce, or
 * with null when the node begins another search. `pow.check [challenge, target, nonce]` is answered with true when the
 * nonce was granted for this challenge and target. A nonce is a hash with a secret of the world, which no node has.
 */
export class HashPower implements Observer {
  readonly device = 'pow';
  readonly #world: World;
  readonly #secret: string;
  readonly #hashesPerMs = new Map<SimNode, number>();
  readonly #streamOf = remembered(({ spec }: SimNode) => this.#world.stream(`hash power of ${spec.name}`));
  readonly #searches = new Map<SimNode, Search>();

  constructor(world: World) {
    this.#world = world;
    this.#secret = String(world.stream('hash power').float());
  }

  /** The new power counts at once. Earlier tries in vain do not count, because the distribution has no memory. */
  setPower(node: SimNode, hashesPerMs: number): void {
    this.#hashesPerMs.set(node, hashesPerMs);
    const search = this.#searches.get(node);
    if (search !== undefined) this.#begin(node, { ...search });
  }

  onRequest(node: SimNode, requestId: number, operation: string, args: string): void {
    if (operation === 'pow.search') {
      const [challenge, target] = JSON.parse(args) as [string, string];
      this.#supersede(node);
      this.#begin(node, { requestId, challenge, target });
    } else if (operation === 'pow.check') {
      const [challenge, target, nonce] = JSON.parse(args) as [string, string, string];
      this.#world.answer(node, requestId, { value: nonce === this.#nonceFor(challenge, target) }, 0);
    }
  }

  onStop(node: SimNode): void {
    this.#searches.delete(node);
  }

  #supersede(node: SimNode): void {
    const search = this.#searches.get(node);
    if (search !== undefined) this.#world.answer(node, search.requestId, { value: null }, 0);
  }

  #begin(node: SimNode, search: Search): void {
    this.#searches.set(node, search);
    const power = this.#hashesPerMs.get(node) ?? 0;
    if (power <= 0) return;
    const delayMs = exponential(this.#streamOf(node), expectedHashes(search.target) / power);
    this.#world.scheduler.scheduleTask(delayMs, () => {
      if (this.#searches.get(node) !== search) return;
      this.#searches.delete(node);
      this.#world.answer(node, search.requestId, { value: this.#nonceFor(search.challenge, search.target) }, 0);
    });
  }

  #nonceFor(challenge: string, target: string): string {
    return createHash('sha256').update(`${this.#secret} ${challenge} ${target}`).digest('hex');
  }
}

/** A draw from the exponential distribution: the time until something happens that may happen at any moment. */
export function exponential(random: RandomStream, mean: number): number {
  return -log(1 - random.float()) * mean;
}

/** The average number of hashes until one is no higher than the target. */
export function expectedHashes(target: string): number {
  return Number((1n << 256n) / (BigInt(`0x${target}`) + 1n));
}
