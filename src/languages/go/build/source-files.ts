import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { SourceRules } from '../../../runner/submission/snapshot.ts';

/** The names in a package's folder that Go takes notice of. */
export const COMPILED = /^[^._].*\.(go|mod|[sScmhfF]|sx|cc|[ch](pp|xx)|hh|for|f90|swig(cxx)?|syso)$/;

export const GO_SOURCE_RULES: SourceRules = {
  names: new RegExp(`${COMPILED.source}|^(go\\.sum|go\\.work|modules\\.txt)$`),
  embedMark: '//go:embed',
  hasData: true,
};

/** The files below a folder that a build may read, in order. */
export function* sourceFiles(folder: string): Generator<string> {
  for (const entry of readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const path = join(folder, entry.name);
    if (entry.name.startsWith('.')) continue;
    if (entry.isDirectory()) yield* sourceFiles(path);
    else if (entry.isFile() && isSource(entry.name)) yield path;
  }
}

function isSource(name: string): boolean {
  return (name.endsWith('.go') && !name.endsWith('_test.go')) || ['go.mod', 'go.sum', 'modules.txt'].includes(name);
}

export function goFiles(folder: string): string[] {
  return existsSync(folder) ? readdirSync(folder).filter((file) => file.endsWith('.go')) : [];
}
