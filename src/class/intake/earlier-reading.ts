import { relative, sep } from 'node:path';
import { buildId } from '../../base/build-id.ts';
import { isOutside } from '../../base/paths.ts';
import { cacheFolder, digestOf, LastAnswer } from '../../runner/submission/cache.ts';
import { type Fingerprint, fingerprintOf } from './fingerprint.ts';
import { pathsOf } from './read-in-sandbox.ts';
import type { Upload } from './read-upload.ts';

/**
 * What an earlier command has found in an upload. It holds while the reader would be the same program, get the same request, and see
 * the same bytes.
 */
export class EarlierReading<Reading> {
  readonly #answer: LastAnswer;
  readonly #fingerprint: Fingerprint | undefined;
  readonly #inputs: string;

  /** @param scratch the real path of the folder in whose subfolders downloads are unpacked. These have other names each time. */
  constructor(upload: Upload, scratch: string) {
    const { path } = upload;
    const place = isOutside(scratch, path) ? path : relative(scratch, path).split(sep).slice(1).join(sep);
    this.#fingerprint = fingerprintOf(pathsOf(upload));
    this.#inputs = digestOf(buildId(), JSON.stringify({ ...upload, path: place }), this.#fingerprint?.digest ?? '');
    // All uploads that have been copied together have the same place.
    this.#answer = new LastAnswer(cacheFolder(), 'reading', [scratch, place, this.#fingerprint?.digest]);
  }

  find(): Reading | undefined {
    const found = this.#fingerprint && this.#answer.find(this.#inputs);
    return found && (JSON.parse(String(found)) as Reading);
  }

  /** Keeps a new reading, unless the upload has changed meanwhile. */
  keep(reading: Reading): void {
    if (this.#fingerprint?.isCurrent()) this.#answer.keep(this.#inputs, JSON.stringify(reading));
  }
}
