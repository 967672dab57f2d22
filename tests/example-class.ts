import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesBelow } from '../src/base/files-below.ts';
import { packagePath } from '../src/base/package-path.ts';
import type { ClassDocument } from '../src/class/grades/class-document.ts';
import { folderWith } from './cli/labs.ts';

/** Path → text of all files below a folder. */
export function textsIn(folder: string): Record<string, string> {
  return Object.fromEntries(filesBelow(folder).map((path) => [path, readFileSync(join(folder, path), 'utf8')]));
}

export const EXAMPLE = textsIn(packagePath('templates', 'course'));

/** Solutions with 10, 7 and 4 points. */
export const CORRECT = EXAMPLE['submissions/ann/counter/counter.go'];
export const FAILS_HIDDEN = EXAMPLE['submissions/bob/lab1/counter/counter.go'];
export const COUNTS_TWICE = EXAMPLE['submissions/cleo/counter.go'];

/** Words that only the hidden test and its failures have. */
export const OF_HIDDEN_TEST = /ticket|hidden_test|TestManyClients@|TestManyClients redeclared/;

/** A copy of the example course, with further files and settings. */
export function exampleClass(files: Record<string, string> = {}, settings: object = {}): string {
  const config = JSON.stringify({ ...JSON.parse(EXAMPLE['grading.config.json']), ...settings });
  return folderWith({ ...EXAMPLE, 'grading.config.json': config, ...files });
}

export function gradesIn(...run: string[]): ClassDocument {
  return JSON.parse(readFileSync(join(...run, 'grades.json'), 'utf8'));
}

export function scoresIn(...run: string[]): Record<string, number | null> {
  return Object.fromEntries(gradesIn(...run).submissions.map(({ id, score }) => [id, score]));
}
