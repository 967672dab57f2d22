export type HintLanguage = 'Go' | 'TypeScript';

const OF_ONE_LANGUAGE = /^in (Go|TypeScript), /;

/**
 * A hint for a student who writes in this language. Hints are shared, so they use words that fit both languages. A clause about only
 * one of them begins with `in Go, ` or `in TypeScript, `, and ends at the next semicolon. The other language's students never see it.
 */
export function inLanguage(hint: string, language: HintLanguage): string {
  return hint
    .split('; ')
    .filter((clause) => (OF_ONE_LANGUAGE.exec(clause)?.[1] ?? language) === language)
    .map((clause) => clause.replace(OF_ONE_LANGUAGE, ''))
    .join('; ');
}
