import { join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import type { Language } from '../../sdk/lab.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';

export const LANGUAGE_NAMES: Readonly<Record<Language, string>> = { typescript: 'TypeScript', go: 'Go' };

export const LANGUAGE_IDS = Object.keys(LANGUAGE_NAMES) as readonly Language[];

/** The languages that a lab accepts, the usual one first. */
export function languagesOf({ languages }: { languages?: readonly Language[] | undefined }): readonly Language[] {
  return languages ?? ['typescript'];
}

/** The folder of a lecturer's lab that has `stubs`, `solution` and `bugs.json` for a language. */
export function folderFor(labFolder: string, language: Language): string {
  return language === 'typescript' ? labFolder : join(labFolder, language);
}

/** @throws LabsError if a lab names its languages, and this is none of them. */
export function requireLanguage({ name, languages }: Pick<LabEntry, 'name' | 'languages'>, language: Language): void {
  if (languages === undefined || languages.includes(language)) return;
  const accepted = languages.map((each) => LANGUAGE_NAMES[each]).join(' or ');
  throw new LabsError(
    'no-entry',
    `the lab '${name}' must be solved in ${accepted}, not in ${LANGUAGE_NAMES[language]}`,
    {
      hint:
        language === 'go'
          ? 'a lab accepts Go only if its key "languages" says so'
          : `expected a file go.mod, and beside it the package ${name}`,
    },
  );
}
