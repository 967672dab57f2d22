import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packagePath } from '../../../src/base/package-path.ts';
import { parse } from '../../../src/failures/source/parse.ts';

/** A comment, a string without substitutions, or a name. */
const TOKEN = /\/\/.*|\/\*[\s\S]*?\*\/|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|\b[A-Za-z_]\w*/g;
/** Files of the hand-outs that a copy of a solution holds, too. */
const OF_HAND_OUT = /_test\.go$|(^|(?<!\/mr)\/)(persister|apply_msg|rpc|shardrpc|shardcfg|raftapi)\.go$/;
const BUILT_IN = [Object, Array, Map, Set, String, Promise, Math, JSON, Date, Number].flatMap((each) => [
  ...Object.getOwnPropertyNames(each),
  ...Object.getOwnPropertyNames(each.prototype ?? {}),
]);
const OF_GO =
  '_ min max len cap copy append delete new make close clear init main Len Less Swap String Error Write Read Reset Stop Add Done Wait Load Store Bytes Encode Decode Name Close Sub Since Until Before After Now Sleep Lock Unlock C L bytes sort time rand slices maps log os io sync strings path rpc raft';

function sourcesIn(folder: string): string[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return names.filter((name) => /\.(go|ts)$/.test(name)).map((name) => join(folder, name));
}

/** Renames the functions, types, fields, parameters and variables of a solution, except for the names that its lab prescribes. */
export function renameIdentifiers(folder: string): number {
  const texts = new Map(sourcesIn(folder).map((file) => [file, readFileSync(file, 'utf8')]));
  const own = [...texts].filter(([file]) => !OF_HAND_OUT.test(file));
  const isGo = own.some(([file]) => file.endsWith('.go'));
  const sdk = sourcesIn(packagePath('src', 'sdk')).filter(
    (file) => file.endsWith(isGo ? '.go' : '.ts') && (isGo || !file.endsWith('.d.ts')),
  );
  const given = [
    ...sdk.map((file) => readFileSync(file, 'utf8')),
    ...[...texts].flatMap(([file, text]) => (OF_HAND_OUT.test(file) ? text : [])),
  ];
  const tokensOf = (text: string) => text.match(TOKEN) ?? [];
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
  const newName = (name: string) =>
    `${/^[A-Z]/.test(name) ? 'Q' : 'q'}${createHash('sha256').update(name.toLowerCase()).digest('hex').slice(0, 6)}`;
  for (const [file, text] of own)
    writeFileSync(
      file,
      text.replaceAll(TOKEN, (token) => (renamed.has(token) ? newName(token) : token)),
    );
  return renamed.size;
}
