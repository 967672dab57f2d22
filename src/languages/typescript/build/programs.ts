import { relative } from 'node:path';
import { folderAround, SCRIPT } from '../../../runner/submission/glomers/find-programs.ts';
import type { MaelstromPrograms } from '../../language-support.ts';
import { hiddenSourceNotes } from './hidden-sources.ts';
import { readTsconfig } from './tsconfig.ts';
import { MODULES, SCRIPT_SOURCE_RULES, TypeScriptSubmission } from './typescript-submission.ts';

export const SCRIPTS: MaelstromPrograms = {
  name: 'JavaScript',
  sources: SCRIPT_SOURCE_RULES,
  slowness: 1,
  extension: SCRIPT,
  // The module of a lab exports the functions that make its servers.
  isMain: (text) => (/import|require|stdin/.test(text) || !/\bexport/.test(text)) && !/['"]labs\//.test(text),
  isOfLabs: (folder, places) => MODULES.find(folder, places) !== undefined,

  notesOn(programs, folder) {
    return [...programs.flatMap(({ file }) => readTsconfig(file, folder).notes), ...hiddenSourceNotes(folder)];
  },

  async load(file, top, entry, options) {
    const root = top ?? folderAround(file);
    const script = new TypeScriptSubmission(root, { entries: { [entry.name]: relative(root, file) } });
    return (await script.load([entry], options)).bundleOf(entry.name);
  },
};
