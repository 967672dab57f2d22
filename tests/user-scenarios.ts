import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { LAB_BUGS } from '../reference/planted-bugs/labs/index.ts';
import { packagePath } from '../src/base/package-path.ts';
import { applyPatches } from '../src/submission/source-patch.ts';
import { folderWith } from './cli/labs.ts';

/** One line, so that the code after it begins in line 2. */
export const IMPORTS = "import assert from 'node:assert/strict'; import { scenario } from 'labs/scenario';\n";

/** A file with one scenario, whose body begins in line 3. */
export function scenarioFile(name: string, body = ''): string {
  return `${IMPORTS}scenario('${name}', async (cluster) => {\n${body}\n});\n`;
}

/** Copies a reference into a folder, with a planted bug if one is named. */
export function withReference(reference: string, { bug = '', folder = folderWith({}) } = {}): string {
  cpSync(packagePath('reference', reference), folder, { recursive: true });
  const patches = bug === '' ? [] : LAB_BUGS.find(({ name }) => name === bug).patches;
  for (const file of new Set(patches.map((patch) => patch.file)))
    writeFileSync(join(folder, file), applyPatches(readFileSync(join(folder, file), 'utf8'), file, patches));
  return folder;
}

/** A config in which 2A has only one of our tests, with one point and one seed. */
export function smallConfig(more: object = {}): string {
  const parts = { '2A': { points: 1, tests: { '2A/initial-election': 1 } } };
  return JSON.stringify({
    version: 1,
    course: '2022',
    seeds: 1,
    parts,
    ci: { parts: ['2A'] },
    grade: { parts: ['2A'] },
    ...more,
  });
}
