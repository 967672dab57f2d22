import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { orNothing } from '../../submission/or-nothing.ts';
import type { ScenarioFile } from '../../testkit/lab-test/user-scenario.ts';

/** A workspace or an autograder lacks the solution. This file in a lab's folder has the digests of the scripts that it has passed. */
export const SOLVED_MARK = '.solved';

const BYTES_MAX = 1_000;

export function solvedDigests(files: readonly ScenarioFile[]): string[] {
  return files.flatMap(({ script }) => (script.isSolved ? script.digest : []));
}

/** The content of that file for some files of a lab; undefined if none of them has a solution. */
export function solvedMark(files: readonly ScenarioFile[]): string | undefined {
  const digests = solvedDigests(files);
  return digests.length === 0 ? undefined : `${digests.join('\n')}\n`;
}

export function readSolvedMark(labFolder: string): string[] {
  const path = join(labFolder, SOLVED_MARK);
  const stats = orNothing(() => statSync(path));
  return stats?.isFile() && stats.size <= BYTES_MAX ? readFileSync(path, 'utf8').split(/\s+/) : [];
}
