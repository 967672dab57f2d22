import { existsSync } from 'node:fs';
import { realPath } from '../../base/real-path.ts';
import type { ScenarioOrigins } from '../options.ts';
import { liesInAny, topOfCode } from './origins.ts';
import type { Confinement } from './run-steps.ts';

interface Folders {
  /** The folder of the code under test, as the config names it. */
  code: string;
  /** The folders of the config, and of the scenarios that have not come with the code. */
  staff: readonly string[];
}

/** Says what a scenario file may import and read; undefined if loading it needs no sandbox. */
export function confinementOf(
  { path, isOwn }: { path: string; isOwn: boolean },
  { own, aroundConfig }: ScenarioOrigins,
  { code, staff }: Folders,
): Confinement | undefined {
  if (own === undefined) return undefined;
  if (aroundConfig !== undefined) {
    // The config's author may not have written the code that it names.
    const folders = liesInAny(aroundConfig, path) ? aroundConfig : [...aroundConfig, topOfCode(code)];
    return { folders: folders.map(realPath).filter(existsSync), hasSharedCode: false };
  }
  if (isOwn) return { folders: own.map(realPath), hasSharedCode: false };
  return { folders: [...new Set(staff)], hasSharedCode: true };
}
