import { uniqueBy } from '../../base/group-by.ts';
import { realPath } from '../../base/paths.ts';
import { GO } from '../../languages/go/build/go-submission.ts';
import { LAB_MODULE } from '../../languages/go/build/own-lab/lab-module.ts';
import { HANDOUT } from '../../languages/go/handout/handout-submission.ts';
import { signsOf, TYPESCRIPT, TypeScriptSubmission } from '../../languages/typescript/build/typescript-submission.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { CONFIG_NAME } from '../config/config-name.ts';
import { GLOMERS } from './glomers/glomers-submission.ts';
import type { Places, Sign, Submission, SubmissionKind } from './submission.ts';

/** One line per kind. The first one that finds its files in a folder counts. */
const KINDS: readonly SubmissionKind[] = [HANDOUT, LAB_MODULE, GLOMERS, TYPESCRIPT, GO];

/** Files by which any folder with code is known. */
export const SIGNS: readonly Sign[] = [...KINDS.flatMap(({ signs }) => signs), [CONFIG_NAME, 'config']];

/** The same in a course with these labs. */
export function signsFor(labs: readonly LabEntry[] = []): Sign[] {
  return uniqueBy([...SIGNS, ...signsOf(labs)], (sign) => sign.join(' '));
}

/**
 * The submission in a folder, at its real path: compilers name files by that, and caches know a folder by it. One without
 * any code counts as TypeScript, whose errors say what is missing.
 */
export function findSubmission(path: string, places: Places = {}): Submission {
  const folder = realPath(path);
  for (const kind of KINDS) {
    const submission = kind.find(folder, places);
    if (submission !== undefined) return submission;
  }
  return new TypeScriptSubmission(folder, places);
}
