import { existsSync } from 'node:fs';
import { dirname, join, posix, relative, sep } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { isOutside, realPath, shownPath } from '../../base/paths.ts';
import { folderFor } from '../../runner/submission/languages.ts';
import type { Language } from '../../sdk/lab.ts';
import { FOR_STAFF } from './public-files.ts';
import { readCodeFolder } from './read-code-folder.ts';
import { stubsOf } from './stubs-to-add.ts';

/**
 * The stubs that students get, and the files that stay behind, by their paths from the folder of the stubs.
 *
 * @param lab the real path of a lab's folder.
 * @throws LabsError if there are no stubs, or a link leads to nothing that students may get.
 */
export function stubsToPublish(lab: string, language: Language): { files: Map<string, Buffer>; leftOut: string[] } {
  const [stubs, solution] = [stubsOf(lab, language), join(folderFor(lab, language), 'solution')];
  if (!existsSync(stubs)) {
    throw new LabsError('bad-option', `--lab expects the folder of a lab, but there is no ${shownPath(stubs)}`, {
      hint: 'a lab has lab.ts, instructions.md and stubs: see `labs help own-lab`',
    });
  }
  const { files, leftovers, brokenLinks } = readCodeFolder(stubs);
  const refusal = (way: string, problem: string): LabsError =>
    new LabsError('bad-lab', `the stub ${shownPath(join(stubs, way))} ${problem}`, {
      hint: 'students get the file that a link leads to: remove the link, or put a file in its place',
    });
  for (const way of brokenLinks) throw refusal(way, 'is a link to nothing, or to a folder that contains it');
  const top = dirname(lab);
  for (const way of files.keys()) {
    const target = realPath(join(stubs, way));
    if (target === realPath(join(solution, way))) continue;
    if (isOutside(top, target)) throw refusal(way, `leads to ${target}, which lies outside of ${top}`);
    if (target !== join(stubs, way) && FOR_STAFF.test(relative(top, target).replaceAll(sep, '/')))
      throw refusal(way, `leads to ${shownPath(target)}, which students must not get`);
  }
  const compiled = compiledAmong([...files.keys()], [...readCodeFolder(solution).files.keys()]);
  for (const way of compiled) files.delete(way);
  return { files, leftOut: [...leftovers, ...compiled].sort() };
}

/** The output of a compiler may be older than the stub beside it. */
function compiledAmong(stubs: readonly string[], solution: readonly string[]): string[] {
  const stemsIn = (ways: readonly string[]) =>
    ways.filter((way) => /\.[cm]?ts$/.test(way)).map((way) => posix.parse(way).name);
  if (stemsIn(stubs).length === 0) return [];
  const sources = new Set(stemsIn([...stubs, ...solution]));
  return stubs.filter((way) => /\.[cm]?js$/.test(way) && sources.has(posix.parse(way).name));
}
