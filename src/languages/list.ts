import type { Language } from '../sdk/lab.ts';
import { GO_HANDOUTS } from './go/handout/handouts.ts';
import { GO } from './go/language.ts';
import type { Handouts } from './handouts.ts';
import type { LanguageSupport } from './language-support.ts';
import { TYPESCRIPT } from './typescript/language.ts';

/** One entry for each language. Where a folder has code in several, the earlier one counts. */
const SUPPORTS: Readonly<Record<Language, LanguageSupport>> = { typescript: TYPESCRIPT, go: GO };

export const LANGUAGES: readonly LanguageSupport[] = Object.values(SUPPORTS);

/** The language of a folder without any code. Its errors say what is missing. */
export const USUAL_LANGUAGE: LanguageSupport = TYPESCRIPT;

export const HANDOUTS: Handouts = GO_HANDOUTS;

export function languageCalled(id: Language): LanguageSupport {
  return SUPPORTS[id];
}
