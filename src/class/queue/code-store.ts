import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gunzip, gzip } from 'node:zlib';
import type { Redis } from 'ioredis';
import * as z from 'zod';
import { BYTES_MAX, digestOf, readSubmission, storeFiles } from '../intake/submission-files.ts';

const KEPT_S = 7 * 24 * 60 * 60;
/** Limit of a packed submission. Base64 and the names take space beyond the content. */
const PACKED_BYTES_MAX = 2 * BYTES_MAX;

/** Path and content, Base64. Pairs, because an object would put names that are numbers first, and the digest depends on the order. */
const filesSchema = z.array(z.tuple([z.string(), z.string()]));

const pack = promisify(gzip);
const unpack = promisify(gunzip);

/** The code of submissions in Redis, by digest. Graders put it there, and each worker that needs it fetches it once. */
export class CodeStore {
  readonly #redis: Redis;

  constructor(redis: Redis) {
    this.#redis = redis;
  }

  async put(digest: string, folder: string): Promise<void> {
    if (await this.#redis.expire(keyOf(digest), KEPT_S)) return;
    const { files } = readSubmission(folder);
    const texts: z.infer<typeof filesSchema> = [...files].map(([path, content]) => [path, content.toString('base64')]);
    await this.#redis.set(keyOf(digest), await pack(JSON.stringify(texts)), 'EX', KEPT_S);
  }

  /**
   * Fetches the code of a submission into a folder below `folder`, and returns that folder; undefined if Redis has lost it.
   *
   * @throws Error when the code does not match its digest.
   */
  async fetch(digest: string, folder: string): Promise<string | undefined> {
    const target = join(folder, digest);
    if (existsSync(target)) return target;
    const packed = await this.#redis.getBuffer(keyOf(digest));
    if (packed === null) return undefined;
    const text = await unpack(packed, { maxOutputLength: PACKED_BYTES_MAX });
    const texts = filesSchema.parse(JSON.parse(text.toString()));
    const files = new Map(texts.map(([path, base64]) => [path, Buffer.from(base64, 'base64')]));
    if (digestOf(files) !== digest) throw new Error(`the code in Redis is not that of ${digest}`);
    // Another job may have fetched the same code meanwhile.
    if (!existsSync(target)) storeFiles(files, target);
    return target;
  }
}

function keyOf(digest: string): string {
  return `labs:code:${digest}`;
}
