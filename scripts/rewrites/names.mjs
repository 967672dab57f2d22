// Other names for what a solution declares, in both languages.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { filesBelow } from '../../src/base/files-below.ts';
import { packagePath } from '../../src/base/package-path.ts';
import { remembered } from '../../src/base/remembered.ts';
import { parse } from '../../src/failures/source/parse.ts';

/** @typedef {import('./program.mjs').Program} Program */

/** A comment, a string without substitutions, or a name. */
const TOKEN = /\/\/.*|\/\*[\s\S]*?\*\/|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|\b[A-Za-z_]\w*/g;
const BUILT_IN = [Object, Array, Map, Set, String, Promise, Math, JSON, Date, Number].flatMap((each) => [
  ...Object.getOwnPropertyNames(each),
  ...Object.getOwnPropertyNames(each.prototype ?? {}),
]);
const OF_GO =
  '_ min max len cap copy append delete new make close clear init main Len Less Swap String Error Write Read Reset Stop Add Done Wait Load Store Bytes Encode Decode Name Close Sub Since Until Before After Now Sleep Lock Unlock C L bytes sort time rand slices maps log os io sync strings path rpc raft';

/** @type {(text: string) => string[]} */
const tokensOf = (text) => text.match(TOKEN) ?? [];

/** A name that says nothing. Go exports it if it exports the old one. @type {(name: string, salt?: string) => string} */
export function opaqueName(name, salt = '') {
  const digest = createHash('sha256').update(name.toLowerCase() + salt);
  return `${/^[A-Z]/.test(name) ? 'Q' : 'q'}${digest.digest('hex').slice(0, 6)}`;
}

/** Draws a way to rename. @type {(random: import('../../src/base/random.ts').RandomStream) => (name: string) => string} */
export function drawNaming(random) {
  const salt = String(random.int(0, 999));
  return random.pick([
    (name) => opaqueName(name, salt),
    (name) => `${name.replaceAll(/(?<=[a-z])[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)}_`,
    (name) => `${/^[A-Z]/.test(name) ? 'My' : 'my'}${name}${salt}`,
  ]);
}

/** The texts of our code that is linked with a solution. @type {(extension: string) => string[]} */
const sdkSources = remembered((extension) =>
  ['src/sdk', 'src/languages/go/guest', 'src/languages/go/guest-trace', 'src/languages/go/release/guest'].flatMap(
    (folder) =>
      filesBelow(packagePath(folder))
        .filter((file) => file.endsWith(extension) && !file.endsWith('.d.ts'))
        .map((file) => readFileSync(packagePath(folder, file), 'utf8')),
  ),
);

/**
 * Renames the functions, types, fields, parameters and variables of a solution, except for the names that its lab prescribes.
 *
 * @type {(program: Program, newName?: (name: string) => string, isChosen?: (path: string) => boolean) => number}
 * the result is the number of names.
 */
export function renameIdentifiers(program, newName = opaqueName, isChosen = () => true) {
  const own = [...program.own].filter(([path]) => isChosen(path));
  const isGo = own.some(([file]) => file.endsWith('.go'));
  const given = [...sdkSources(isGo ? '.go' : '.ts'), ...program.given.values()];
  const fixed = new Set([
    // Go shows nothing but exported names to another package.
    ...given.flatMap(tokensOf).filter((name) => !isGo || /^[A-Z]/.test(name)),
    ...own.flatMap(([, text]) =>
      tokensOf(text).flatMap((token) => (/^["']/.test(token) ? (token.match(/\w+/g) ?? []) : [])),
    ),
    ...(isGo ? OF_GO.split(' ') : [...BUILT_IN, 'this']),
  ]);
  const declared = own.flatMap(([file, text]) => {
    const { funcs, types } = parse(file, text);
    const locals = funcs.flatMap(({ stmts }) =>
      stmts.flatMap(({ assignments }) => assignments.filter(({ declares }) => declares)),
    );
    const ofFuncs = funcs.flatMap(({ name, params, results, receiver }) => [
      name,
      ...params,
      ...results,
      receiver?.name ?? '',
    ]);
    return [...ofFuncs, ...[...types.values()].flat(), ...locals.map(({ target }) => target.text)];
  });
  const renamed = new Set(declared.filter((name) => /^\w+$/.test(name) && !fixed.has(name)));
  for (const [file, text] of own)
    program.write(
      file,
      text.replaceAll(TOKEN, (token) => (renamed.has(token) ? newName(token) : token)),
    );
  return renamed.size;
}

/**
 * Gives MapReduce's temporary and intermediate files other names. Those of the output are prescribed.
 *
 * @type {(random: import('../../src/base/random.ts').RandomStream) => (literal: string) => string} for a literal with its quotes.
 */
export function drawFileNaming(random) {
  const prefixes = {
    mr: random.pick(['mr', 'map', 'out', 'mr-tmp', 'x-mr-out', 'pg']),
    tmp: random.pick(['tmp', '.hidden', 'mr-temp', '0']),
    draft: random.pick(['draft', '.', 'mr-draft']),
  };
  const separator = random.pick(['-', '_', '.', ' ', '--']);
  return (literal) => {
    const [, quote, prefix, rest] = /^(.)(mr|tmp|draft)(-(?!out).*)$/.exec(literal) ?? [];
    return rest === undefined ? literal : quote + prefixes[prefix] + rest.replaceAll('-', separator);
  };
}
