import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import type { HandOut } from '../go/hand-out.ts';
import { GO_MAIN, readSource } from './find-programs.ts';

/**
 * The module of a standalone program, in the form in which the compiler takes hand-outs.
 *
 * @param file the one with the function `main`.
 * @param top the folder outside of which nothing belongs to the program; undefined: there is no such limit.
 */
export function moduleOf(file: string, top: string | undefined): HandOut {
  const folder = dirname(file);
  const root = folderWith('go.mod', folder, top) ?? folder;
  const otherMains = readdirSync(folder)
    .filter((name) => name.endsWith('.go') && name !== basename(file) && GO_MAIN.test(readSource(join(folder, name))))
    .map((name) => relative(root, join(folder, name)));
  const standalone = { main: relative(root, folder) || '.', otherMains, localModules: localModules(root, top) };
  return { root, moduleFolder: root, raft: 'raft', controller: 'shardctrler', standalone };
}

/** The nearest folder from `start` upwards that has a file. */
export function folderWith(name: string, start: string, top: string | undefined): string | undefined {
  if (existsSync(join(start, name))) return start;
  return start === top || dirname(start) === start ? undefined : folderWith(name, dirname(start), top);
}

export function moduleName(folder: string): string | undefined {
  return /^module[ \t]+"?([^\s"]+)/m.exec(readSource(join(folder, 'go.mod')))?.[1];
}

/** Name → folder of the modules that `go.work` uses, and of those that `go.mod` replaces by a folder. */
export function localModules(root: string, top: string | undefined): Record<string, string> {
  const workspace = folderWith('go.work', root, top) ?? root;
  const used = [...readSource(join(workspace, 'go.work')).matchAll(/^(?:use)?[ \t]+([\w.][\w./-]*)/gm)];
  const replaced = [...readSource(join(root, 'go.mod')).matchAll(/^(?:replace)?[ \t]+(\S+)(?: v\S+)? => ([./]\S*)/gm)];
  const named = [
    ...used.map(([, way = '']) => ({ name: undefined, path: resolve(workspace, way) })),
    ...replaced.map(([, name, way = '']) => ({ name, path: resolve(root, way) })),
  ];
  return Object.fromEntries(
    named.flatMap(({ name, path }) => {
      const folder = existsSync(path) ? realpathSync.native(path) : root;
      if (folder === root || (top !== undefined && relative(top, folder).startsWith('..'))) return [];
      const module = name ?? moduleName(folder);
      return module === undefined ? [] : [[module, folder]];
    }),
  );
}
