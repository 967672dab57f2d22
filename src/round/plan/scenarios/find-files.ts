import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { realPath } from '../../../base/paths.ts';
import type { MitHandout } from '../../../languages/handouts.ts';
import { LAB_ENTRIES } from '../../../runner/submission/lab-entries.ts';
import { orNothing } from '../../../runner/submission/or-nothing.ts';
import { SCENARIO_SUFFIX } from '../../../testkit/lab-test/user-scenario.ts';

export const SCENARIO_FOLDERS: readonly string[] = [
  'scenarios',
  'src',
  'test',
  'tests',
  ...LAB_ENTRIES.map(({ name }) => name),
];

/**
 * The files of scenarios at the usual places of a workspace. There is no deep search, because a TA's folder may hold a whole
 * class's submissions.
 *
 * @param homes further folders, which need not have code.
 */
export function findScenarioFiles(code: string | MitHandout, homes: readonly string[]): string[] {
  const ofCode =
    typeof code === 'string'
      ? filesIn(code, SCENARIO_FOLDERS)
      : filesIn(code.root, ['scenarios', ...code.labFolders()]);
  const above = typeof code !== 'string' && basename(code.root) === 'src' ? [dirname(code.root)] : [];
  const all = [...ofCode, ...[...above, ...homes].flatMap((home) => filesIn(home, ['scenarios']))];
  // Other tools use the same suffix.
  return [...new Set(all.map(realPath))]
    .filter((path) =>
      /['"](labs\/scenario|\.[^'"\n]*\/lab(\.[jt]s)?)['"]/.test(orNothing(() => readFileSync(path, 'utf8')) ?? ''),
    )
    .sort();
}

/** Links are not followed. */
function filesIn(folder: string, subfolders: readonly string[] = []): string[] {
  return (orNothing(() => readdirSync(folder, { withFileTypes: true })) ?? []).flatMap((entry) => {
    if (entry.isDirectory() && subfolders.includes(entry.name)) return filesIn(join(folder, entry.name));
    return entry.isFile() && entry.name.endsWith(SCENARIO_SUFFIX) ? join(folder, entry.name) : [];
  });
}
