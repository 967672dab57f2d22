import type { Changes } from '../last-run.ts';

const NAMES_MAX = 2;

/** `fixed: TestBackup3B`, and `new: …` for the tests that have passed before. */
export function changeLines({ fixed, broken }: Changes): string[] {
  return Object.entries({ fixed, new: broken }).flatMap(([label, names]) => {
    const more = names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : '';
    return names.length === 0 ? [] : `${label}: ${names.slice(0, NAMES_MAX).join(', ')}${more}`;
  });
}
