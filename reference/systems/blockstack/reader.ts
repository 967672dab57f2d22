import type { NodeRuntime } from 'labs/runtime';
import { hashOf } from '../bitcoin/hash.ts';
import type { PublicKey } from '../bitcoin/keys.ts';
import { callUntilAnswered } from '../shared/call-until-answered.ts';
import { isFileOf } from './gaia.ts';
import type { LookupReply, SignedFile } from './messages.ts';
import type { Wallet } from './wallet.ts';

/** Content of a zone file: the place of a user's data. */
export interface Zone {
  /** Node id of the Gaia server. */
  gaia: number;
}

/** The profile, a file in the locker of the name's owner. */
export interface Profile {
  /** Application → the key of its locker. */
  apps: Readonly<Record<string, PublicKey>>;
}

export const PROFILE = 'profile.json';

/** The error for an answer that cannot be true. */
export class Lie extends Error {
  override name = 'Lie';
}

/** Fetches another user's data, and verifies every step but two: the name server, and that a file is the latest one. */
export class Reader {
  readonly #runtime: NodeRuntime<{ atlas: number }>;
  readonly #wallet: Wallet;

  constructor(runtime: NodeRuntime<{ atlas: number }>, wallet: Wallet) {
    this.#runtime = runtime;
    this.#wallet = wallet;
  }

  /** Null when nobody has the name, or nobody any more. */
  async lookup(name: string): Promise<{ owner: PublicKey; zone: string } | null> {
    const { name: found } = await this.#wallet.ask<LookupReply>('Lookup', { name });
    return found === null || found.zone === null ? null : { owner: found.owner, zone: found.zone };
  }

  /** @throws Lie */
  async zoneFile(hash: string): Promise<string> {
    for (;;) {
      const text = await callUntilAnswered<string | null>(this.#runtime, this.#runtime.options.atlas, 'GetZone', {
        hash,
      });
      // The Atlas servers tell each other of new zone files.
      if (text === null) await this.#wallet.pause();
      else if (hashOf(text) === hash) return text;
      else throw new Lie('Atlas gives a zone file that does not have the hash in the chain');
    }
  }

  /**
   * Reads a file that an application of another user has written.
   *
   * @returns null when there is no such name or file.
   * @throws Lie
   */
  async read(name: string, app: string, path: string): Promise<string | null> {
    const found = await this.lookup(name);
    if (found === null) return null;
    const { gaia }: Zone = JSON.parse(await this.zoneFile(found.zone));
    const profile = await this.#file(gaia, found.owner, PROFILE);
    const { apps }: Profile = profile === null ? { apps: {} } : JSON.parse(profile);
    const key = apps[app];
    return key === undefined ? null : this.#file(gaia, key, path);
  }

  async #file(gaia: number, locker: PublicKey, path: string): Promise<string | null> {
    const file = await callUntilAnswered<SignedFile | null>(this.#runtime, gaia, 'GetFile', { locker, path });
    if (file === null) return null;
    if (!isFileOf(file, path, locker)) throw new Lie(`Gaia gives a ${path} that its owner has not signed`);
    return file.text;
  }
}
