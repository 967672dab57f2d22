import { basename, join } from 'node:path';
import { LabsError } from '../../../base/errors.ts';
import { shownPath } from '../../../base/paths.ts';
import { shellWord } from '../../../base/shell-word.ts';
import { type LabTree, labFolders } from './go-target.ts';
import { testedFolders } from './go-test/go-package.ts';
import { KNOWN_HAND_OUTS } from './signatures/other-signature.ts';

/** Packages of the course that have tests of themselves, which nobody grades. */
const UNGRADED = ['labgob', 'labrpc', 'shardcfg', 'porcupine'];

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
