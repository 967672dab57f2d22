import type { RandomStream } from '../../base/random.ts';
import type { Burst } from '../../testkit/key-value/keep-busy.ts';
import type { KvClerk } from '../../testkit/key-value/kv-clerk.ts';
import type { Observation } from '../../testkit/lab-test/observations/observation.ts';

export interface WorkloadOptions {
  /** Do clients choose among as many keys as there are clients? Otherwise each client has a key of its own. */
  hasRandomKeys: boolean;
  clients: number;
}

/** One client of a generic test. Half of its operations are appends, each of a new text. */
export class WorkloadClient {
  readonly key: string;
  clerk: KvClerk;
  readonly #id: number;
  readonly #options: WorkloadOptions;
  readonly #random: RandomStream;
  #texts = 0;
  /** The value that this client has written under its own key. */
  #own = '';

  constructor(id: number, clerk: KvClerk, options: WorkloadOptions, random: RandomStream) {
    this.key = String(id);
    this.#id = id;
    this.clerk = clerk;
    this.#options = options;
    this.#random = random;
  }

  /** Ends early with what the client has seen, if it finds another value under its own key than it wrote. */
  async work(burst: Burst, { startsEmpty = false } = {}): Promise<Observation | undefined> {
    const { hasRandomKeys } = this.#options;
    if (!hasRandomKeys) {
      this.#own = startsEmpty ? '' : this.#freshText();
      await this.clerk.put(this.key, this.#own);
    }
    while (await burst.turn()) {
      const wrong = await (hasRandomKeys ? this.#useRandomKey() : this.#useOwnKey());
      if (wrong !== undefined) return wrong;
    }
    return undefined;
  }

  /** Judges a get of the client's key. Nobody else writes under a key that belongs to one client. */
  wrongValue(reader: KvClerk, value: string): Observation | undefined {
    if (this.#options.hasRandomKeys || value === this.#own) return undefined;
    return reader.wrongValue(this.key, value, this.#own);
  }

  async #useOwnKey(): Promise<Observation | undefined> {
    if (!this.#random.chance(0.5)) return this.wrongValue(this.clerk, await this.clerk.get(this.key));
    const text = this.#freshText();
    await this.clerk.append(this.key, text);
    this.#own += text;
    return undefined;
  }

  async #useRandomKey(): Promise<undefined> {
    const key = String(this.#random.int(0, this.#options.clients - 1));
    if (this.#random.chance(0.5)) await this.clerk.append(key, this.#freshText());
    else if (this.#random.chance(0.1)) await this.clerk.put(key, this.#freshText());
    else await this.clerk.get(key);
  }

  /** Texts are unique, and none is the beginning of another: a value shows which texts it is made of. */
  #freshText(): string {
    return `x ${this.#id} ${this.#texts++} y`;
  }
}
