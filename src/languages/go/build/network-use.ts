import { join } from 'node:path';
import { readSource } from '../../../runner/submission/glomers/find-programs.ts';
import { folderOf, type GoTarget, isTestTarget } from './go-target.ts';
import { foldersImportedBy, type Import, importsOf, sourcesFrom, statOf, TOKENS } from './imported-sources.ts';
import { goFiles } from './source-files.ts';

const NETWORK = /^net($|\/http|\/rpc)/;

/** The five calls with which the hand-out's MapReduce uses the network. */
const CALLS_OF_HAND_OUT = [
  /\brpc\.Register\(/,
  /\brpc\.HandleHTTP\(\)/,
  /\bnet\.Listen\("unix",/,
  /\bgo http\.Serve\(\w+, nil\)/,
  /\brpc\.DialHTTP\("unix",/g,
];
/** Anything of Go's packages that `src/languages/go/guest/net` lacks. */
const FURTHER_USE = /\b(net|http|rpc)\.(?!(?<=rpc\.)(Client|Call|ErrShutdown|ServerError)\b)[A-Z]/;

/**
 * Tells whether a lab's program gets Go's own network packages, over simulated sockets. They triple the size of a module,
 * so a MapReduce that only makes the hand-out's calls gets `src/languages/go/guest/net` in their place.
 */
export function usesSockets(target: GoTarget, entry: string): boolean {
  const folder = folderOf(target, entry);
  if (folder === undefined || isTestTarget(target)) return false;
  const users = sourcesFrom(target.root, [folder]).filter((text) => importsOf(text).some(isNetwork));
  if (users.length === 0) return false;
  return folder !== 'mr' || target.kind !== 'labs' || !isAsHandedOut(users);
}

/** Tells whether a package or its tests need `net/http`, which takes as long to compile as the rest of the library. */
export function usesHttp(root: string, folder: string): boolean {
  const own = statOf(join(root, folder))?.isDirectory() ? goFiles(join(root, folder)) : [''];
  const ownTexts = own.map((file) => readSource(join(root, folder, file)));
  const imported = ownTexts.flatMap((text) => foldersImportedBy(folder, text));
  const texts = [...sourcesFrom(root, [folder, ...imported]), ...ownTexts];
  return texts.some((text) => /"net\/(http|rpc)\b/.test(text));
}

function isAsHandedOut(users: readonly string[]): boolean {
  const imports = users.flatMap(importsOf).filter(isNetwork);
  if (imports.some(({ path, isRenamed }) => isRenamed || !/^net(\/http|\/rpc)?$/.test(path))) return false;
  const text = users.join('\n').replaceAll(TOKENS, (token) => (token === '"unix"' ? token : '""'));
  const [, listener, after = ''] = /\b(\w+), \w+ := net\.Listen\(((?:.|\n(?!\}))*)/.exec(text) ?? [];
  return (
    after.split(/\W+/).filter((word) => word === listener).length === 1 &&
    CALLS_OF_HAND_OUT.every((call) => text.search(call) >= 0) &&
    !FURTHER_USE.test(CALLS_OF_HAND_OUT.reduce((rest, call) => rest.replace(call, ''), text))
  );
}

function isNetwork({ path }: Import): boolean {
  return NETWORK.test(path);
}
