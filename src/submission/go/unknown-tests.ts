import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { shellWord } from '../../base/shell-word.ts';
import { shownPath } from '../../base/shown-path.ts';
import type { Course } from '../../labs/courses/course.ts';
import { goNames } from '../../testkit/lab-test/lab-test.ts';
import type { LabTree } from './go-target.ts';
import { testedFolders } from './go-test/go-package.ts';
import { folderOf, labFolders } from './lab-tree.ts';
import { KNOWN_HAND_OUTS } from './signatures/other-signature.ts';
import { goFiles } from './source-files.ts';

/** Packages of the course that have tests of themselves, which nobody grades. */
const UNGRADED = ['labgob', 'labrpc', 'shardcfg', 'porcupine'];

/** The tests in a lab's package that `labs test` has no version of. */
export interface UnknownTests {
  lab: string;
  folder: string;
  names: string[];
}

export function unknownTests(labTree: LabTree, { tests }: Course): UnknownTests[] {
  return [...new Set(tests.map(({ entry }) => entry.name))].flatMap((lab) => {
    const name = folderOf(labTree, lab);
    if (name === undefined) return [];
    const folder = join(labTree.root, name);
    const ours = tests.filter(({ entry }) => entry.name === lab).flatMap((test) => [test.courseName, goNames(test)[1]]);
    const known = new Set([...ours, 'TestMain']);
    // The number of a part changes from year to year.
    const names = testsIn(folder).filter((test) => !known.has(test) && !known.has(test.replace(/\d[A-D]?$/, '')));
    return names.length === 0 ? [] : [{ lab, folder, names }];
  });
}

function testsIn(folder: string): string[] {
  return goFiles(folder)
    .filter((file) => file.endsWith('_test.go'))
    .sort()
    .flatMap((file) => readFileSync(join(folder, file), 'utf8').match(/(?<=^func )Test\w*(?=\()/gm) ?? []);
}

/** The packages with tests that belong to no lab in a hand-out of this layout. */
export function unknownPackages(labTree: LabTree): string[] {
  const known = labFolders(labTree).map((name) => join(labTree.root, name));
  return testedFolders(labTree.root).filter(
    (folder) => !known.includes(folder) && !UNGRADED.includes(basename(folder)),
  );
}

/** The error for a folder whose packages with tests are not where `labs test` expects a lab. */
export function unknownLayout(code: string, lacking: string, packages: readonly [string, ...string[]]): LabsError {
  const names = packages.map((folder) => shownPath(folder)).join(', ');
  return new LabsError(
    code,
    `labs test does not recognize this handout’s folder layout: ${lacking}, but there are tests in ${names}`,
    {
      hint: `labs test knows ${KNOWN_HAND_OUTS}. For another handout, run its own tests: \`labs test --course handout ${shellWord(basename(packages[0]))}\``,
    },
  );
}
