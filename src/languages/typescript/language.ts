import type { LanguageSupport } from '../language-support.ts';
import { SCRIPT_SEARCH } from './build/code-search.ts';
import { conventionalModule, usualPlaces } from './build/locate.ts';
import { SCRIPTS } from './build/programs.ts';
import { MODULES, TypeScriptSubmission } from './build/typescript-submission.ts';

export const TYPESCRIPT: LanguageSupport = {
  name: 'TypeScript',
  kinds: [MODULES],
  programs: SCRIPTS,
  search: SCRIPT_SEARCH,
  placesOf: usualPlaces,
  codeOf: (folder, { name }) => conventionalModule(folder, name),
  workspaceAt: (folder, places) => new TypeScriptSubmission(folder, places),
};
