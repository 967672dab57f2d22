import { known } from '../../base/assert.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { LectureSystem } from '../compare/system.ts';
import { addPeers, type BitcoinSettings, BLOCK_INTERVAL_MS, bitcoin } from '../compare/systems/bitcoin.ts';
import type { Stage } from '../stage.ts';

/** The lecture's people: Y buys a hamburger from Z, and perhaps from Q as well. Only Y has a coin at first. */
const NAMES = ['Y', 'Z', 'Q'] as const;
type Name = (typeof NAMES)[number];

/** A signed transaction, as a person's client makes it. */
export interface Payment {
  inputs: readonly string[];
  outputs: readonly { owner: string; amount: number }[];
  signatures: Readonly<Record<string, string>>;
}

/** Bitcoin with the lecture's people, who have light clients. The servers are the peers. */
export function peopleWith(changes: Partial<BitcoinSettings>): LectureSystem {
  return {
    id: 'bitcoin',
    title: 'Bitcoin',
    programs: bitcoin.programs,
    deploy(deployment) {
      const settings = { ...(bitcoin.settings as unknown as BitcoinSettings), ...changes };
      const { peers, attacker, chain } = addPeers(deployment, settings, [{ seed: 'Y', amount: 100 }]);
      const all = [...peers, attacker];
      const clients = NAMES.map((seed, i) => {
        const options = { peers: all.map(({ id }) => id), chain, seed, confirmations: settings.confirmations };
        return deployment.addClient(seed, 'lightClient', options, i);
      });
      return { servers: peers, clients, warmUpMs: 1_000, chain: { peers: all, people: NAMES } };
    },
  };
}

export const people = peopleWith({});

/** The payments of a script in words: `Y→Z`. */
const WORDS = new WeakMap<Payment, string>();

/** Directs the light client of one of the people. */
class Person {
  readonly #stage: Stage;
  readonly #name: Name;
  readonly #client: SimNode;

  constructor(stage: Stage, name: Name) {
    this.#stage = stage;
    this.#name = name;
    this.#client = stage.node(name);
  }

  /** Signs a payment of all coins, without sending it. `from` is somebody else for a thief. */
  async signs(to: Name, from?: Name): Promise<Payment> {
    const payment = (await this.#stage.call(this.#client, 'payment', { to, from })) as Payment;
    WORDS.set(payment, `${from ?? this.#name}→${to}`);
    return payment;
  }

  /** Sends a payment to one of the peers. @returns the reason for which the peer refuses it, or null. */
  async sends(payment: Payment, peer = 0): Promise<string | null> {
    const node = known(this.#stage.system.servers[peer], `peer ${peer}`);
    const refusal = (await this.#stage.call<string>(this.#client, 'send', payment, node.id)) ?? null;
    const fate = refusal === null ? 'accepted' : `refused, ${refusal}`;
    this.#stage.note(`${this.#name} sends ${WORDS.get(payment)} to ${this.#stage.names.get(node)}: ${fate}`);
    return refusal;
  }

  /** Number of blocks that confirm a payment, as far as this person's client can check. */
  async confirmations(payment: Payment): Promise<number> {
    return (await this.#stage.call<number>(this.#client, 'confirmations', payment)) as number;
  }

  /** Tells whether a payment has as many confirmations as this person wants: six, unless the system is set up differently. */
  async isPaid(payment: Payment): Promise<boolean> {
    const isPaid = (await this.#stage.call<boolean>(this.#client, 'isPaid', payment)) === true;
    this.#stage.note(`${this.#name} checks ${WORDS.get(payment)}: ${isPaid ? 'confirmed' : 'not confirmed'}`);
    return isPaid;
  }

  /** Waits until a payment has so many confirmations. @returns false when that takes longer than 100 blocks should. */
  async waitsFor(payment: Payment, confirmations: number): Promise<boolean> {
    for (let looks = 0; looks < 200; looks++) {
      const count = await this.confirmations(payment);
      if (count >= confirmations) {
        this.#stage.note(
          `${this.#name} sees ${WORDS.get(payment)} with ${count} confirmation${count === 1 ? '' : 's'}`,
        );
        return true;
      }
      await this.#stage.sleep(BLOCK_INTERVAL_MS / 2);
    }
    return false;
  }
}

/** Lets the time pass in which so many blocks are found on average. */
export function blocks(stage: Stage, count: number): Promise<void> {
  return stage.sleep(count * BLOCK_INTERVAL_MS);
}

/** The chain that a peer believes in. */
export interface Chain {
  blocks: readonly { header: { timeMs: number; nonce: string; target: string }; transactions: readonly Payment[] }[];
  hashes: readonly string[];
  /** Number of blocks on other branches. */
  abandoned: number;
}

export async function chainOf(stage: Stage, peer: number): Promise<Chain> {
  return (await stage.call<Chain>(stage.node(`peer ${peer}`), 'chain')) as Chain;
}

/** Shows a block to a peer. @returns the reason for which the peer refuses it, or null. */
export async function showBlock(stage: Stage, peer: number, block: unknown, what: string): Promise<string | null> {
  const reason =
    (await stage.call<{ reason: string | null }>(stage.node(`peer ${peer}`), 'submitBlock', block))?.reason ?? null;
  stage.note(`${what}: ${reason === null ? 'accepted' : `refused, ${reason}`}`);
  return reason;
}

/** Names the people, and the peers in groups, by their numbers. */
export function nameParties(
  stage: Stage,
  groups: Readonly<Record<string, readonly number[]>> = { peers: [0, 1, 2, 3, 4] },
): Record<'y' | 'z' | 'q', Person> {
  // The notes and the picture of the chain say these things better.
  stage.leaveOut(/^(\w+\(|block \d|transaction$)/);
  for (const client of stage.system.clients) stage.name({ [client.spec.name]: client });
  for (const [name, peers] of Object.entries(groups))
    stage.name({ [name]: peers.map((peer) => stage.node(`peer ${peer}`)) });
  return { y: new Person(stage, 'Y'), z: new Person(stage, 'Z'), q: new Person(stage, 'Q') };
}
