import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'jsonc-parser';
import * as z from 'zod';
import { orNothing } from '../../../runner/submission/or-nothing.ts';
import { type ScenarioFile, type ScenarioScript, VALUE_KINDS } from '../../../testkit/lab-test/user-scenario.ts';

/**
 * A workspace or an autograder lacks the solution. This file in a lab's folder has a line for each script that the solution has
 * passed: its digest, and the kinds of its fields as JSON.
 */
export const SOLVED_MARK = '.solved';

const BYTES_MAX = 100_000;
const FIELD_KINDS = z.record(z.string(), z.record(z.string(), z.array(z.enum(VALUE_KINDS))));

export type SolvedScript = Pick<ScenarioScript, 'digest' | 'fieldKinds'>;

export function solvedScripts(files: readonly ScenarioFile[]): SolvedScript[] {
  return files.flatMap(({ script }) => (script.isSolved ? script : []));
}

/** The content of that file for some files of a lab; undefined if none of them has a solution. */
export function solvedMark(files: readonly ScenarioFile[]): string | undefined {
  const lines = solvedScripts(files).map(({ digest, fieldKinds = {} }) => `${digest} ${JSON.stringify(fieldKinds)}\n`);
  return lines.join('') || undefined;
}

export function readSolvedMark(labFolder: string): SolvedScript[] {
  const path = join(labFolder, SOLVED_MARK);
  const stats = orNothing(() => statSync(path));
  const text = stats?.isFile() && stats.size <= BYTES_MAX ? readFileSync(path, 'utf8') : '';
  return [...text.matchAll(/^\uFEFF?(\w+)(.*)/gm)].map(([, digest = '', json = '']) => {
    const fieldKinds = FIELD_KINDS.safeParse(parse(json)).data;
    return { digest, ...(fieldKinds && { fieldKinds }) };
  });
}
