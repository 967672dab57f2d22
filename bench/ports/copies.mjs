import { cpSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { diffOf } from '../../scripts/mutants.mjs';
import { LabsError } from '../../src/base/errors.ts';
import { drawMutants } from '../bugs/draw-mutants.mjs';
import { ownFiles } from '../bugs/own-files.mjs';
import { changeFiles } from '../change-files.mjs';

/**
 * A changed solution.
 *
 * @typedef {object} Copy
 * @property {string} id
 * @property {string[]} description
 * @property {Record<string, string>} changes path → the file's new text.
 */

/** @typedef {{ folder: string, labs: string[], files: string[] | undefined }} Subject */

/** @type {Copy} */
export const UNCHANGED = { id: 'unchanged', description: [], changes: {} };

/**
 * Kind of delay → the text, as gofmt writes it, after which it comes. `slowDown` returns an empty string, so it can stand
 * before the name of an RPC's method. A step is a round of a loop that applies, polls or retries.
 */
const DELAYS = {
  rpc: [/\.Call\((?=\S)/g, '$&slowDown() + '],
  handler: [/^func \(\w+ \*\w+\) [A-Z]\w*\(\w+ [*\w.]+, \w+ \*[\w.]+\) (error )?\{/gm, '$& slowDown();'],
  step: [/^\t+for (!.* |.*[kK]illed\(\).* |true |.*range \S*[cC]h(an)? )?\{$/gm, '$& slowDown()'],
};

/** @param {Subject} subject @returns {Copy[]} a copy for each delay and each kind that the solution has a place for. */
export function slowCopies(subject, delaysMs) {
  return delaysMs.flatMap((ms) =>
    Object.entries(DELAYS).flatMap(([kind, [place, delayed]]) => {
      const changes = {};
      for (const file of filesOf(subject)) {
        const source = readFileSync(join(subject.folder, file), 'utf8').replaceAll('\r\n', '\n');
        if (source.search(place) < 0) continue;
        changes[file] = source.replaceAll(place, delayed);
        changes[join(dirname(file), 'slow_down.go')] = slowDown(/^package \w+/m.exec(source)[0], ms);
      }
      return Object.keys(changes).length === 0 ? [] : { id: `${kind}-${ms}ms`, description: [], changes };
    }),
  );
}

function slowDown(clause, ms) {
  return `${clause}\n\nimport "time"\n\nfunc slowDown() string {\n\ttime.Sleep(${ms} * time.Millisecond)\n\treturn ""\n}\n`;
}

/** @param {Subject} subject @returns {Copy[]} all mutants, in the order of the seed. */
export function mutantCopies(subject, seed) {
  return drawMutants(subject.folder, filesOf(subject), seed).map((mutant) => {
    const { id, file, line, source, before, after } = mutant;
    const lines = source.split('\n').toSpliced(line - 1, before.length, ...after);
    return { id, description: [`    ${file}:${line}`, ...diffOf(mutant)], changes: { [file]: lines.join('\n') } };
  });
}

function filesOf({ folder, labs, files }) {
  const absent = files?.find((file) => !existsSync(join(folder, file)));
  if (absent !== undefined) throw new LabsError('bad-option', `--files names '${absent}', which '${folder}' lacks`);
  return files ?? ownFiles(folder, labs);
}

/** Writes a copy in place of the last one, and returns its folder. */
export function writeCopy(folder, { changes }, place) {
  rmSync(place, { recursive: true, force: true });
  cpSync(folder, place, { recursive: true, filter: (path) => basename(path) !== '.git' });
  changeFiles(place, changes);
  return place;
}
