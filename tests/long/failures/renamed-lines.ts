import { expect } from 'vitest';
import { renameIdentifiers } from '../../../scripts/rewrites/names.mjs';
import { Program } from '../../../scripts/rewrites/program.mjs';
import { type BuggySolution, explanationIn, planted } from './explain-bug.ts';

/** So many lines are in the report of `labs test`. */
const REPORTED = 3;

async function linesIn(folder: string, bug: BuggySolution): Promise<string[] | undefined> {
  const full = await explanationIn(folder, bug);
  return full?.suspects.slice(0, REPORTED).map(({ file, line }) => `${file}:${line}`);
}

/** The first suspected lines of a bug, and those of a copy in which every identifier is renamed. */
export async function renamedLines(bug: BuggySolution) {
  const { folder } = planted(bug);
  const lines = await linesIn(folder, bug);
  const copy = planted(bug).folder;
  expect(renameIdentifiers(new Program(copy))).toBeGreaterThan(100);
  return { lines, renamed: await linesIn(copy, bug) };
}
