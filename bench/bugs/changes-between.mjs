import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { sourceFiles } from '../../src/languages/go/build/source-files.ts';
import { codeLines } from './code-lines.mjs';

const HUNK = /^@@ -(\d+)(?:,(\d+))? \+(\d+)(?:,(\d+))? @@/gm;

/**
 * The changes that undo a fix, without those of comments, logging, spaces and tests.
 *
 * @returns {import('../../scripts/mutants.mjs').Change[]}
 */
export function changesBetween(fixed, buggy) {
  const files = [...sourceFiles(buggy)].map((path) => relative(buggy, path));
  return files
    .filter((file) => file.endsWith('.go') && existsSync(join(fixed, file)))
    .flatMap((file) => changesOfFile([join(fixed, file), join(buggy, file)]).map((change) => ({ file, ...change })));
}

function changesOfFile(paths) {
  const sources = paths.map((path) => readFileSync(path, 'utf8'));
  if (sources[0] === sources[1]) return [];
  const [right, wrong] = sources.map(codeLines);
  const args = ['diff', '--no-index', '--no-color', '--no-ext-diff', '--unified=0', '--ignore-all-space', ...paths];
  const { stdout, error } = spawnSync('git', args, { encoding: 'utf8' });
  if (error !== undefined) throw error;
  return [...stdout.matchAll(HUNK)]
    .map(([, from, fromCount = 1, to, toCount = 1]) => ({
      // For a gap, git gives the line above it.
      line: Number(to) + (toCount === '0' ? 1 : 0),
      before: right.slice(from - 1, from - 1 + Number(fromCount)),
      after: wrong.slice(to - 1, to - 1 + Number(toCount)),
    }))
    .filter(({ before, after }) => before.join('').replaceAll(/\s/g, '') !== after.join('').replaceAll(/\s/g, ''));
}
