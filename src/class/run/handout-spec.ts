import { join } from 'node:path';
import { realPath } from '../../base/real-path.ts';
import { remembered } from '../../base/remembered.ts';
import type { LoadedConfig } from '../../config/load-config.ts';
import { ungradedBeside } from '../../execution/go-test/companions.ts';
import { requirePlugins } from '../../labs/courses/original-course.ts';
import { findCourse } from '../../labs/courses/registry.ts';
import type { GradedPart } from '../../report/graded-part.ts';
import { courseOf, findLabTree, folderOf } from '../../submission/go/lab-tree.ts';
import { misfitOf } from '../../submission/go/signatures/misfit.ts';
import type { Original } from '../../testkit/lab-test/original.ts';
import { readHandout } from '../intake/staff-files.ts';
import type { HandoutSpec } from '../record/grade-spec.ts';

/** @throws LabsError if the folder cannot be kept, or the patterns of the students' files do not fit it. */
export function handoutSpec(handout: NonNullable<LoadedConfig['handout']>, parts: readonly GradedPart[]): HandoutSpec {
  const { digest, layout } = readHandout(handout);
  const ids = new Set(parts.flatMap(({ tests }) => tests.map(({ id }) => id)));
  const originals = handout.originals.filter(({ id }) => ids.has(id));
  requirePlugins(originals);
  const ports = portsOf(realPath(handout.folder), originals);
  const hasHidden = handout.originals.some(({ isHidden }) => isHidden);
  const ungraded = ungradedBeside(originals, handout.originals).filter(({ machine }) => machine === 'native');
  return {
    digest,
    studentFiles: layout.studentFiles,
    originals,
    ...(ungraded.length > 0 && { ungraded }),
    ...(hasHidden && { hasHidden, hiddenFiles: handout.hiddenFiles }),
    ...(ports && { ports }),
  };
}

function portsOf(top: string, originals: readonly Original[]): HandoutSpec['ports'] {
  const labTree = findLabTree(top);
  if (labTree === undefined || !labTree.moduleFolder.startsWith(top)) return undefined;
  const course = findCourse(courseOf(labTree));
  const fits = remembered((lab: string) => misfitOf(labTree, lab) === undefined);
  const pairs = originals.flatMap((original) => {
    const port = course.tests.find(
      ({ courseName, entry, isExtra }) =>
        !isExtra &&
        courseName === original.name &&
        join(labTree.root, folderOf(labTree, entry.name) ?? '') === join(top, original.package),
    );
    return port === undefined || !fits(port.entry.name) ? [] : [[original.id, port.id] as const];
  });
  return pairs.length === 0 ? undefined : { courseId: course.id, tests: Object.fromEntries(pairs) };
}
