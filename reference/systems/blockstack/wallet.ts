import type { NodeRuntime } from 'labs/runtime';
import { sumOf } from '../bitcoin/check-transaction.ts';
import type { KeyPair } from '../bitcoin/keys.ts';
import type { SendTransactionReply, ViewReply } from '../bitcoin/messages.ts';
import { idOf, signedTransaction, type Transaction } from '../bitcoin/transaction.ts';
import { callUntilAnswered } from '../shared/call-until-answered.ts';
import { BURN_ADDRESS, type NameRecord, outputWith } from './record.ts';

/** Fee for the miner, unless somebody is in a hurry. */
const USUAL_FEE = 1;
/** Number of looks at the chain in a block interval. */
const LOOKS_PER_BLOCK = 10;

export interface WalletOptions {
  /** Node id of the name server that the user trusts, which is a Bitcoin peer as well. */
  nameServer: number;
  blockIntervalMs: number;
}

/** Pays for records with the coins of one key. */
export class Wallet {
  readonly #runtime: NodeRuntime<WalletOptions>;
  readonly #key: KeyPair;
  /** Height of the longest chain seen so far. A server that has restarted downloads its chain anew. */
  #height = 0;

  constructor(runtime: NodeRuntime<WalletOptions>, key: KeyPair) {
    this.#runtime = runtime;
    this.#key = key;
  }

  /**
   * Sends a record in a transaction of all coins, most of which come back as change.
   *
   * @param burn amount to burn.
   */
  async send(record: NameRecord, { burn = 0, fee = USUAL_FEE } = {}): Promise<Transaction> {
    const { publicKey } = this.#key;
    for (;;) {
      const coins = (await this.#view([])).coins[0] ?? [];
      const change = sumOf(coins) - burn - fee;
      if (change < 0) throw new Error(`${burn + fee} coins are needed, and there are ${sumOf(coins)}`);
      const burnt = burn === 0 ? [] : [{ owner: BURN_ADDRESS, amount: burn }];
      const inputs = coins.map(({ id }) => id);
      const transaction = signedTransaction(inputs, [outputWith(record, publicKey, change), ...burnt], [this.#key]);
      if ((await this.#publish(transaction)).reason === null) return transaction;
      // The coins have changed meanwhile.
      await this.pause();
    }
  }

  /** Resolves when a transaction has so many confirmations. One that the server has forgotten is sent again. */
  async confirmed(transaction: Transaction, confirmations: number): Promise<void> {
    for (;;) {
      const count = (await this.#view([idOf(transaction)])).confirmations[0] ?? null;
      if (count !== null && count >= confirmations) return;
      if (count === null) await this.#publish(transaction);
      await this.pause();
    }
  }

  pause(): Promise<void> {
    const { blockIntervalMs } = this.#runtime.options;
    return new Promise((resolve) => setTimeout(resolve, blockIntervalMs / LOOKS_PER_BLOCK));
  }

  /** Asks the name server, until its chain is as long as the longest one seen. */
  async ask<Reply extends { height: number }>(method: string, args: object): Promise<Reply> {
    for (;;) {
      const minHeight = this.#height;
      const { nameServer } = this.#runtime.options;
      const reply = await callUntilAnswered<Reply | null>(this.#runtime, nameServer, method, { ...args, minHeight });
      if (reply !== null) {
        this.#height = reply.height;
        return reply;
      }
      await this.pause();
    }
  }

  #view(ids: readonly string[]): Promise<ViewReply> {
    return this.ask('View', { wanted: [{ owner: this.#key.publicKey }], confirmations: 0, ids });
  }

  #publish(transaction: Transaction): Promise<SendTransactionReply> {
    return callUntilAnswered(this.#runtime, this.#runtime.options.nameServer, 'SendTransaction', transaction);
  }
}
