import type { LanguageSupport } from '../language-support.ts';
import { conventionalModule, usualPlaces } from './build/locate.ts';
import { SCRIPTS } from './build/programs.ts';
import { MODULES, TypeScriptSubmission } from './build/typescript-submission.ts';

export const TYPESCRIPT: LanguageSupport = {
  id: 'typescript',
  name: 'TypeScript',
  kinds: [MODULES],
  programs: SCRIPTS,
  placesOf: usualPlaces,
  codeOf: (folder, { name }) => conventionalModule(folder, name),
  workspaceAt: (folder, places) => new TypeScriptSubmission(folder, places),
};
