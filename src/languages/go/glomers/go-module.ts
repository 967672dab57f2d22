import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { isOutside } from '../../../base/paths.ts';
import { GO_MAIN, readSource } from '../../../runner/submission/glomers/find-programs.ts';
import type { StandaloneTarget } from '../build/go-target.ts';

/**
 * The module of a standalone program, in the form in which the compiler takes it.
 *
 * @param file the one with the function `main`.
 * @param top the folder outside of which nothing belongs to the program; undefined: there is no such limit.
 */
export function moduleOf(file: string, top: string | undefined): StandaloneTarget {
  const folder = dirname(file);
  const root = folderWith('go.mod', folder, top) ?? folder;
  const otherMains = readdirSync(folder)
    .filter((name) => name.endsWith('.go') && name !== basename(file) && GO_MAIN.test(readSource(join(folder, name))))
    .map((name) => relative(root, join(folder, name)));
  const main = relative(root, folder) || '.';
  return { kind: 'standalone', root, moduleFolder: root, localModules: localModules(root, top), main, otherMains };
}

/** The nearest folder from `start` upwards that has a file. */
export function folderWith(name: string, start: string, top: string | undefined): string | undefined {
  if (existsSync(join(start, name))) return start;
  return start === top || dirname(start) === start ? undefined : folderWith(name, dirname(start), top);
}

export function moduleName(folder: string): string | undefined {
  return /^module[ \t]+"?([^\s"]+)/m.exec(readSource(join(folder, 'go.mod')))?.[1];
}

/** The words after a verb in `go.mod` or `go.work`, for each line of it, also within its blocks. */
export function directivesIn(path: string, verb: 'use' | 'replace' | 'require'): string[][] {
  let block: string | undefined;
  return readSource(path)
    .split('\n')
    .flatMap((line) => {
      const tokens = line.match(/"(?:\\.|[^"\\])*"|`[^`]*`|\/\/.*|[()]|(?:(?!\/\/)[^\s()])+/g) ?? [];
      const words = tokens.filter((token) => !token.startsWith('//'));
      if (words.at(-1) === '(' || words[0] === ')') {
        block = words[0] === ')' ? undefined : words[0];
        return [];
      }
      const [first, ...rest] = block === undefined ? words : [block, ...words];
      const unquoted = (word: string) => (/^["`]/.test(word) ? word.slice(1, -1).replaceAll('\\\\', '\\') : word);
      return first === verb && rest.length > 0 ? [rest.map(unquoted)] : [];
    });
}

/**
 * Name → folder of the modules that `go.work` uses, and of those that it or `go.mod` replaces by a folder.
 *
 * @param top the folder outside of which no module is taken, wherever links lead; undefined: there is no such limit.
 * @param workFile the path of `go.work`; empty: there is none.
 */
export function localModules(
  root: string,
  top: string | undefined,
  workFile: string = join(folderWith('go.work', root, top) ?? root, 'go.work'),
): Record<string, string> {
  const workspace = dirname(workFile);
  const replacedIn = (file: string) =>
    directivesIn(file, 'replace').flatMap((words) =>
      // Only a folder has no version after it.
      words.at(-2) === '=>' ? { name: words[0], path: resolve(dirname(file), words.at(-1) ?? '') } : [],
    );
  const used = directivesIn(workFile, 'use');
  const named = [
    ...used.map(([way = '']) => ({ name: undefined, path: resolve(workspace, way) })),
    ...replacedIn(join(root, 'go.mod')),
    ...replacedIn(workFile),
  ];
  return Object.fromEntries(
    named.flatMap(({ name, path }) => {
      const folder = existsSync(path + sep) ? realpathSync.native(path) : root;
      if (folder === root || (top !== undefined && isOutside(top, folder))) return [];
      const module = name ?? moduleName(folder);
      return module === undefined || module === moduleName(root) ? [] : [[module, folder]];
    }),
  );
}
