// The labs that a submission lacks where grading looks for them, and the files that may have their code.

import { relative, sep } from 'node:path';
import { realPath } from '../../base/paths.ts';
import { findSubmission } from '../../languages/find-submission.ts';
import { LANGUAGES } from '../../languages/list.ts';
import { orNothing } from '../../runner/submission/or-nothing.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import type { GradeSpec } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { IGNORED_FOLDERS } from './submission-files.ts';

export type StubFacts = Pick<ClassEntry, 'stubs' | 'absentLabs' | 'strayModules'>;

/**
 * The labs that are still stubs or have no code in a folder that was handed in, and their code elsewhere in that folder.
 *
 * @param configured lab → its module, as the course's config names it.
 * @param courseLabs all labs of the course, also those that are not graded. The code of one is not taken for another's.
 */
export function stubsIn(
  path: string,
  labs: readonly LabEntry[],
  configured: GradeSpec['entries'],
  courseLabs: readonly LabEntry[] = labs,
): StubFacts {
  const folder = realPath(path);
  const stubs = labs.filter((lab) => configured[lab.name] === undefined && isStubIn(folder, lab));
  const hasLab = (lab: LabEntry): boolean => LANGUAGES.some(({ search }) => search.hasLab(folder, lab, configured));
  const absent = labs.filter((lab) => !lab.standalone && !stubs.includes(lab) && !hasLab(lab));
  const strays = [
    ...[...stubs, ...absent].flatMap((lab) =>
      LANGUAGES.flatMap(({ search }) => search.begunFiles(folder, lab, courseLabs)),
    ),
    ...absent.flatMap((lab) => LANGUAGES.flatMap(({ search }) => search.misnamedFiles?.(folder, lab) ?? [])),
  ]
    .map((file) => relative(folder, file).replaceAll(sep, '/'))
    .filter((way) => !way.split('/').some((name) => IGNORED_FOLDERS.has(name)));
  return {
    ...(stubs.length > 0 && { stubs: stubs.map(({ name }) => name) }),
    ...(absent.length > 0 && { absentLabs: absent.map(({ name }) => name) }),
    ...(strays.length > 0 && { strayModules: [...new Set(strays)] }),
  };
}

function isStubIn(folder: string, lab: LabEntry): boolean {
  return orNothing(() => findSubmission(folder, { isHandedIn: true }).stubOf?.(lab)) !== undefined;
}
