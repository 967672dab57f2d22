import { matchesGlobs } from '../../base/globs.ts';
import { isVendored } from '../../base/is-vendored.ts';
import { LANGUAGES } from '../../languages/list.ts';
import { orNothing } from '../../runner/submission/or-nothing.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { type GradeSpec, sha256 } from '../record/grade-spec.ts';
import { readSubmission } from './submission-files.ts';

/**
 * A digest of the code from which a submission's labs are built, for finding copies. Other files, the files' names and their
 * line ends do not change it. Where the imports cannot be followed, all source files count. Undefined if there is no code.
 */
export function codeDigest(
  folder: string,
  labs: readonly LabEntry[],
  { handout, entries }: Pick<GradeSpec, 'handout' | 'entries'>,
): string | undefined {
  const isOwn = (path: string) => (handout ? matchesGlobs(handout.studentFiles, path) : !isVendored(path));
  const files = orNothing(() => readSubmission(folder, isOwn).files) ?? new Map<string, Buffer>();
  const texts = new Map([...files].map(([path, content]) => [path, content.toString().replaceAll('\r', '').trim()]));
  const canFollow = labs.length > 0 && labs.every(({ standalone }) => !standalone);
  const all = labs.flatMap((lab) => [lab, ...(lab.companions ?? [])]);
  const imported = (canFollow ? LANGUAGES : [])
    .values()
    .map(({ search }) => search.builtFiles(texts, all, { folder, entries }))
    .find((paths) => paths !== undefined);
  const built = imported ?? [...texts.keys()].filter((path) => LANGUAGES.some(({ search }) => search.isSource(path)));
  const digests = built.map((path) => sha256(texts.get(path) ?? ''));
  return digests.length === 0 ? undefined : sha256(digests.sort().join());
}
