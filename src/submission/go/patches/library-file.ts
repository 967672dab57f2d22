import { readFileSync } from 'node:fs';
import { packagePath } from '../../../base/package-path.ts';

/** The text of a file in `src/sdk/go/library`, followed by the constants that it shares with the host. */
export function libraryFile(name: string, constants: Readonly<Record<string, number>>): string {
  const declarations = Object.entries(constants).map(([constant, value]) => `const ${constant} = ${value}\n`);
  return readFileSync(packagePath('src', 'sdk', 'go', 'library', name), 'utf8') + declarations.join('');
}
