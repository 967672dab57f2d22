import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { mutantsOf } from '../../scripts/mutants.mjs';
import { GO_SOURCES, LIBRARY_SOURCES } from '../../src/languages/go/build/go-sources.ts';
import { sourceFiles } from '../../src/languages/go/build/source-files.ts';
import { codeLines } from './code-lines.mjs';

const FUNCTION = /^func (?:\([^)]*\) )?(\w+)/;
const LOGGING_FILE = /logg(er|ing)|debug|trace/;
/** Methods that Go's library calls. */
const OF_INTERFACES = ['Len', 'Less', 'Swap', 'Push', 'Pop', 'GobEncode', 'GobDecode', 'MarshalJSON', 'UnmarshalJSON'];

/**
 * The mutants of a solution, in the order of a seed. They spare logging, and functions that nothing calls, such as the
 * handout's examples. Coverage would be more exact, but would hide the lines that the tests fail to reach, and give each
 * version of labs other mutants.
 *
 * @param {string} folder
 * @param {string[]} own the files of the lab, relative to the folder.
 * @param {number} seed
 * @returns {import('../../scripts/mutants.mjs').Mutant[]}
 */
export function drawMutants(folder, own, seed) {
  const files = own
    .filter((file) => !LOGGING_FILE.test(basename(file)))
    .map((file) => ({ file, source: readFileSync(join(folder, file), 'utf8').replaceAll('\r\n', '\n') }));
  const linesOf = new Map(files.map(({ file, source }) => [file, withFunctions(codeLines(source))]));
  const used = usedNames([...linesOf.values()].flat());
  const isLive = ({ text, owner }) => text !== '' && used.has(owner);
  return mutantsOf(files, seed).filter(({ file, line, before }) =>
    before.every((_, offset) => isLive(linesOf.get(file)[line - 1 + offset])),
  );
}

/** Lines, each with the name of the function that it belongs to. */
function withFunctions(lines) {
  let owner;
  return lines.map((text) => {
    if (/^(func|var|const|type) /.test(text)) owner = FUNCTION.exec(text)?.[1];
    return { text, owner };
  });
}

/** The names that can be reached from our testers. Functions of one name count as one. */
function usedNames(lines) {
  const ours = [...sourceFiles(GO_SOURCES), ...sourceFiles(LIBRARY_SOURCES)].flatMap(
    (path) => readFileSync(path, 'utf8').match(/(?<=\.)[A-Z]\w*/g) ?? [],
  );
  // Lines outside of functions have no owner. The loop also visits the names that it adds.
  const used = new Set([undefined, ...OF_INTERFACES, ...ours]);
  for (const name of used) {
    for (const { text } of lines.filter(({ owner }) => owner === name)) {
      for (const word of text.match(/\w+/g) ?? []) used.add(word);
    }
  }
  return used;
}
