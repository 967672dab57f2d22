import { createHash } from 'node:crypto';
import { lineChanges } from './line-changes.mjs';

/**
 * A change that plants a bug: the correct lines `before` become the lines `after`.
 *
 * @typedef {object} Change
 * @property {string} file
 * @property {number} line 1-based, in the code with the bug: the first line of `after`, or the line below the gap.
 * @property {string[]} before
 * @property {string[]} after
 */

/** @typedef {Change & { id: string, kind: string, source: string }} Mutant The source is that of the unchanged file. */

/**
 * All mutants of some files, in the order of a lot. Ids and lots are hashes, so a sample stays the same when other lines
 * change.
 *
 * @param {{ file: string, source: string }[]} files
 * @param {number} [seed] absent: the ids are the lots.
 * @returns {Mutant[]}
 */
export function mutantsOf(files, seed) {
  const mutants = files.flatMap(({ file, source }) => {
    const lines = source.split('\n');
    return lineChanges(source).map((change) => {
      const equalLinesAbove = lines.slice(0, change.line - 1).filter((line) => line === change.before[0]).length;
      return { ...change, file, source, id: hashOf(file, change.before, change.after, equalLinesAbove) };
    });
  });
  const lotOf = ({ id }) => (seed === undefined ? id : hashOf(seed, id));
  return mutants.sort((a, b) => (lotOf(a) < lotOf(b) ? -1 : 1));
}

/** @param {Change} change */
export function diffOf({ before, after }) {
  const marked = (mark, lines) => lines.filter((text) => text !== '').map((text) => `    ${mark} ${text.trim()}`);
  return [...marked('-', before), ...marked('+', after)];
}

function hashOf(...facts) {
  return createHash('sha256').update(JSON.stringify(facts)).digest('hex').slice(0, 8);
}
