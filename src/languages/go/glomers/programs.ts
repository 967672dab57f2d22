import { join, relative } from 'node:path';
import { GO_MAIN, readSource } from '../../../runner/submission/glomers/find-programs.ts';
import type { MaelstromPrograms } from '../../language-support.ts';
import { advise } from '../build/advise.ts';
import { GoStackMap } from '../build/go-stack-map.ts';
import { findLabTree } from '../build/go-target.ts';
import { notesOnIgnoredSettings } from '../build/ignored-settings.ts';
import { loadGo } from '../build/load-go.ts';
import { GO_SOURCE_RULES } from '../build/source-files.ts';
import { folderWith, moduleName, moduleOf } from './go-module.ts';

export const GO_PROGRAMS: MaelstromPrograms = {
  name: 'Go',
  sources: GO_SOURCE_RULES,
  slowness: 2,
  wording: { language: 'Go', hasGoNames: false, advise },
  extension: /\.go$/,
  isMain: (text) => GO_MAIN.test(text),
  topOf: (folder, top) => folderWith('go.mod', folder, top),
  binaryNameOf: moduleName,
  notesOn: notesOnIgnoredSettings,

  isOfLabs(folder) {
    const labTree = findLabTree(folder);
    // A Raft for Maelstrom has a folder `raft`, too.
    return labTree !== undefined && !readSource(join(labTree.moduleFolder, 'go.mod')).includes('maelstrom');
  },

  async load(file, top, _entry, { sandbox, onWait, isInstrumented, isAnew, probed, showFrom = process.cwd() }) {
    const module = moduleOf(file, top);
    const form = { isInstrumented, isAnew, probed };
    const built = await loadGo(module, relative(module.root, file), sandbox, onWait, form);
    const map = new GoStackMap(module.root, showFrom, built.inputs);
    return { ...built, readMap: () => ({ mapStack: (stack) => map.mapStack(withoutModules(stack)) }) };
  },
};

/** Maelstrom's library has a node.go and a kv.go, and so have many programs. */
function withoutModules(stack: string): string {
  return stack
    .split('\n')
    .filter((line) => !/@v\d/.test(line))
    .join('\n');
}
