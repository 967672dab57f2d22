import { hmac } from '@noble/hashes/hmac.js';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import type { CHash } from '@noble/hashes/utils.js';
import { Buffer } from './buffer.ts';

const ALGORITHMS = new Map<string, CHash>(Object.entries({ md5, sha1, sha224, sha256, sha384, sha512 }));

type Data = string | ArrayBufferView;

interface State {
  update(bytes: Uint8Array): unknown;
  digest(): Uint8Array;
  clone(): State;
}

class Hash {
  readonly #state: State;

  constructor(state: State) {
    this.#state = state;
  }

  update(data: Data, encoding?: BufferEncoding): this {
    this.#state.update(bytesOf(data, encoding));
    return this;
  }

  digest(encoding = 'buffer'): string | Uint8Array {
    const bytes = Buffer.from(this.#state.digest());
    return Buffer.isEncoding(encoding) ? bytes.toString(encoding) : bytes;
  }

  copy(): Hash {
    return new Hash(this.#state.clone());
  }
}

export function getHashes(): string[] {
  return [...ALGORITHMS.keys()];
}

export function createHash(name: string): Hash {
  return new Hash(algorithmCalled(name).create());
}

export function createHmac(name: string, key: Data): Hash {
  return new Hash(hmac.create(algorithmCalled(name), bytesOf(key)));
}

function algorithmCalled(name: string): CHash {
  const algorithm = ALGORITHMS.get(name.toLowerCase().replace('-', ''));
  if (algorithm === undefined)
    throw new Error(`a simulated server has no hash '${name}': use one of ${getHashes().join(', ')}`);
  return algorithm;
}

function bytesOf(data: Data, encoding?: BufferEncoding): Uint8Array {
  if (typeof data === 'string') return Buffer.from(data, encoding);
  if (ArrayBuffer.isView(data)) return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  throw new TypeError(`a hash needs a string or a Buffer, but got a value of type ${typeof data}`);
}
