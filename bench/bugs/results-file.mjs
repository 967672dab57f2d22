import { appendFileSync, readFileSync } from 'node:fs';
import { LabsError } from '../../src/base/errors.ts';

/** @typedef {import('./measure.mjs').Result} Result */

/** A file with one result in each line, as JSON. A run that was interrupted goes on where the file ends. */
export class ResultsFile {
  #path;
  #clone;
  /** @type {Result[]} */
  #earlier;

  /** @throws LabsError if the file cannot be written, is of another kind, or has the results of another clone. */
  constructor(path, clone) {
    this.#path = path;
    this.#clone = clone;
    try {
      appendFileSync(path, '');
      const lines = readFileSync(path, 'utf8').split('\n');
      this.#earlier = lines.filter((line) => line !== '').map((line) => JSON.parse(line));
    } catch (error) {
      throw new LabsError('bad-option', `cannot keep results in '${path}': ${error.message}`);
    }
    if (this.#earlier.some((result) => result?.clone !== clone)) {
      throw new LabsError('bad-option', `'${path}' has other results than those of ${clone}`, {
        hint: 'give --results a new file',
      });
    }
  }

  find(id) {
    return this.#earlier.find((result) => result.id === id);
  }

  /** @param {Result} result */
  add(result) {
    appendFileSync(this.#path, `${JSON.stringify({ ...result, clone: this.#clone })}\n`);
  }
}
