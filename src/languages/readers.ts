import type { SourceLanguage } from '../failures/source/source-language.ts';
import type { Language } from '../sdk/lab.ts';
import { GO_SOURCE } from './go/source/source-language.ts';
import { TYPESCRIPT_SOURCE } from './typescript/source/source-language.ts';

/** Explaining needs neither builders nor hosts, so the readers are listed apart from them. */
export const SOURCE_LANGUAGES: readonly SourceLanguage[] = Object.values({
  go: GO_SOURCE,
  typescript: TYPESCRIPT_SOURCE,
} satisfies Record<Language, SourceLanguage>);

/** A bundle may have files with other endings, such as `.tsx`. They count as TypeScript. */
export function languageOf(file: string): SourceLanguage {
  return SOURCE_LANGUAGES.find(({ sourceFile }) => sourceFile.test(file)) ?? TYPESCRIPT_SOURCE;
}
