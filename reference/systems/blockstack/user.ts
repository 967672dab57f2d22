import type { NodeRuntime } from 'labs/runtime';
import { hashOf } from '../bitcoin/hash.ts';
import { type KeyPair, keyPairOf } from '../bitcoin/keys.ts';
import type { Transaction } from '../bitcoin/transaction.ts';
import { callUntilAnswered } from '../shared/call-until-answered.ts';
import { signFile } from './gaia.ts';
import { commitmentTo, priceOf } from './names.ts';
import { PROFILE, type Profile, Reader, type Zone } from './reader.ts';
import type { NameRecord } from './record.ts';
import { Wallet, type WalletOptions } from './wallet.ts';

export interface UserOptions extends WalletOptions {
  /** The user's seed phrase, from which all keys are made. */
  seed: string;
  /** Node ids of the user's storage providers. */
  atlas: number;
  gaia: number;
  /** Number of blocks that have to confirm a registration, as the name servers want it. */
  confirmations: number;
}

/** The software that a user trusts (the Blockstack Browser): it has the private keys, and gives applications their own. */
export class User {
  readonly #runtime: NodeRuntime<UserOptions>;
  readonly #key: KeyPair;
  readonly wallet: Wallet;
  readonly reader: Reader;
  /** Applications that have a key. */
  readonly #apps = new Set<string>();
  /** Node id of the Gaia server that has the user's files. */
  #gaia: number;

  constructor(runtime: NodeRuntime<UserOptions>) {
    this.#runtime = runtime;
    this.#key = keyPairOf(runtime.options.seed);
    this.#gaia = runtime.options.gaia;
    this.wallet = new Wallet(runtime, this.#key);
    this.reader = new Reader(runtime, this.wallet);
  }

  get publicKey(): string {
    return this.#key.publicKey;
  }

  /** The key of one application. An application never sees another key (lecture 20, private key handling). */
  keyOf(app: string): KeyPair {
    return keyPairOf([this.#runtime.options.seed, app].join());
  }

  preorderOf(name: string): NameRecord {
    return { op: 'preorder', commitment: commitmentTo(name, this.#saltOf(name), this.publicKey) };
  }

  /** Claims a name, and waits until the claim is in the chain. */
  async preorder(name: string, burn = priceOf(name)): Promise<void> {
    await this.wallet.confirmed(await this.wallet.send(this.preorderOf(name), { burn }), 1);
  }

  /** Tells the name that has been claimed. */
  async reveal(name: string, zone = this.zone, fee?: number): Promise<Transaction> {
    await this.#store(zone);
    const record = { op: 'register', name, salt: this.#saltOf(name), zone: hashOf(zone) } as const;
    return this.wallet.send(record, fee === undefined ? {} : { fee });
  }

  /** Registers a name, which takes two transactions. @returns false when somebody else has it. */
  async register(name: string, zone = this.zone): Promise<boolean> {
    await this.preorder(name);
    await this.wallet.confirmed(await this.reveal(name, zone), this.#runtime.options.confirmations);
    const found = await this.reader.lookup(name);
    return found?.owner === this.publicKey && found.zone === hashOf(zone);
  }

  /** Moves to another storage provider, and points the name to a new zone file. Files have to be written again. */
  async move(name: string, gaia: number): Promise<void> {
    this.#gaia = gaia;
    await this.#store(this.zone);
    const update = await this.wallet.send({ op: 'update', name, zone: hashOf(this.zone) });
    await this.wallet.confirmed(update, this.#runtime.options.confirmations);
  }

  /** Writes a file with an application's key, and lists that key in the profile. @returns false when Gaia refuses. */
  async write(app: string, path: string, text: string): Promise<boolean> {
    this.#apps.add(app);
    const apps = Object.fromEntries([...this.#apps].map((each) => [each, this.keyOf(each).publicKey]));
    await this.#put(signFile(PROFILE, JSON.stringify({ apps } satisfies Profile), this.#key));
    return this.#put(signFile(path, text, this.keyOf(app)));
  }

  /** An application tries to change a file of another one, with the key that it has. @returns false when Gaia refuses. */
  intrude(app: string, other: string, path: string, text: string): Promise<boolean> {
    return this.#put({ ...signFile(path, text, this.keyOf(app)), locker: this.keyOf(other).publicKey });
  }

  /** The user's zone file. */
  get zone(): string {
    return JSON.stringify({ gaia: this.#gaia } satisfies Zone);
  }

  async #store(zone: string): Promise<void> {
    await callUntilAnswered(this.#runtime, this.#runtime.options.atlas, 'PutZone', { text: zone });
  }

  #put(file: ReturnType<typeof signFile>): Promise<boolean> {
    return callUntilAnswered(this.#runtime, this.#gaia, 'PutFile', file);
  }

  /** The secret that hides the name until it is revealed. */
  #saltOf(name: string): string {
    return hashOf([this.#runtime.options.seed, name]);
  }
}
