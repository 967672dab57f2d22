import { existsSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { gunzip, gzip } from 'node:zlib';
import type { Redis } from 'ioredis';
import * as z from 'zod';
import { writeWhole } from '../../base/write-whole.ts';
import { HANDOUTS } from '../../languages/list.ts';
import { unpackPackages } from '../../languages/typescript/build/course-packages.ts';
import { staysInside } from '../intake/read-in-sandbox.ts';
import { BYTES_MAX, digestOf, OF_VENDOR, readWithVendor, storeFiles } from '../intake/submission-files.ts';
import { sha256 } from '../record/grade-spec.ts';
import { inOneStep, KEPT_S } from './unit-job.ts';

/** A grader renews the staff's solution during its trial. So the solution also leaves if that grader is killed. */
const TRIAL_KEPT_S = 30;
/** Limit of a packed submission. Base64 and the names take space beyond the content. */
const PACKED_BYTES_MAX = 1.5 * (BYTES_MAX + OF_VENDOR.bytes);

/** Path and content, Base64. Pairs, because an object would put names that are numbers first, and the digest depends on the order. */
const filesSchema = z.array(z.tuple([z.string(), z.string()]));

const pack = promisify(gzip);
const unpack = promisify(gunzip);

/** The code of submissions in Redis, by digest. Graders put it there, and each worker that needs it fetches it once. */
export class CodeStore {
  readonly #redis: Redis;
  readonly #isTrial: boolean;
  readonly #keptS: number;
  readonly #packageFolders = new Map<string, string>();

  /** @param isTrial true for the store of the staff's solutions, which is separate because a student may have the same files. */
  constructor(redis: Redis, isTrial = false) {
    this.#redis = redis;
    this.#isTrial = isTrial;
    this.#keptS = isTrial ? TRIAL_KEPT_S : KEPT_S;
  }

  async put(digest: string, folder: string): Promise<void> {
    if (await this.renew(digest)) return;
    const { files } = readWithVendor(folder);
    const texts: z.infer<typeof filesSchema> = [...files].map(([path, content]) => [path, content.toString('base64')]);
    await this.#redis.set(this.#keyOf(digest), await pack(JSON.stringify(texts)), 'EX', this.#keptS);
  }

  /** Keeps code for another period. Returns false if Redis does not have it. */
  async renew(digest: string): Promise<boolean> {
    return (await this.#redis.expire(this.#keyOf(digest), this.#keptS)) === 1;
  }

  async has(digest: string): Promise<boolean> {
    return (await this.#redis.exists(this.#keyOf(digest))) === 1;
  }

  async remove(digest: string): Promise<void> {
    await this.#redis.del(this.#keyOf(digest));
  }

  /**
   * Fetches the code of a submission into a folder below `folder`, and returns that folder; undefined if Redis has lost it.
   *
   * @throws Error when the code does not match its digest.
   */
  async fetch(digest: string, folder: string): Promise<string | undefined> {
    const target = join(folder, digest);
    if (existsSync(target)) return target;
    const packed = await this.#redis.getBuffer(this.#keyOf(digest));
    if (packed === null) return undefined;
    const text = await unpack(packed, { maxOutputLength: PACKED_BYTES_MAX });
    const texts = filesSchema.parse(JSON.parse(text.toString()));
    const files = new Map(texts.map(([path, base64]) => [path, Buffer.from(base64, 'base64')]));
    if (digestOf(files) !== digest) throw new Error(`the code in Redis is not that of ${digest}`);
    // Another job may have fetched the same code meanwhile, and then its copy stays.
    storeFiles(files, target);
    return target;
  }

  /** Stores an archive of a course's npm packages, and returns its digest. */
  async putPackages(archive: Buffer): Promise<string> {
    const digest = sha256(archive);
    if (!(await this.#redis.expire(keyOf(digest), KEPT_S))) await this.#redis.set(keyOf(digest), archive, 'EX', KEPT_S);
    return digest;
  }

  /** The folder of their node_modules; undefined if Redis has lost them. */
  async fetchPackages(digest: string): Promise<string | undefined> {
    const archive = this.#packageFolders.has(digest) ? null : await this.#redis.getBuffer(keyOf(digest));
    if (archive !== null && sha256(archive) === digest) this.#packageFolders.set(digest, unpackPackages(archive));
    return this.#packageFolders.get(digest);
  }

  /** Stores the modules of a handout, for workers without a network. Go checks them against the handout's `go.sum`. */
  async putModules(digest: string, files: ReadonlyMap<string, Buffer>): Promise<void> {
    const key = modulesKeyOf(digest);
    const stored = new Set(await this.#redis.hkeys(key));
    for (const [path, content] of files) {
      if (stored.has(path)) continue;
      await inOneStep(this.#redis.multi().hset(key, path, content).expire(key, KEPT_S));
    }
    await this.#redis.expire(key, KEPT_S);
  }

  /** Puts them into the copy of a handout that has been fetched. */
  async fetchModules(digest: string, handout: string): Promise<void> {
    const key = modulesKeyOf(digest);
    for (const path of (await this.#redis.hkeys(key)).filter(staysInside)) {
      const file = join(handout, HANDOUTS.files.modulesFolder, path);
      const content = existsSync(file) ? null : await this.#redis.hgetBuffer(key, path);
      if (content === null) continue;
      mkdirSync(dirname(file), { recursive: true });
      writeWhole(file, content);
    }
  }

  #keyOf(digest: string): string {
    return this.#isTrial ? `labs:solution:${digest}` : keyOf(digest);
  }
}

function modulesKeyOf(digest: string): string {
  return `labs:modules:${digest}`;
}

function keyOf(digest: string): string {
  return `labs:code:${digest}`;
}
