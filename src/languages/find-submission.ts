import { uniqueBy } from '../base/group-by.ts';
import { realPath } from '../base/paths.ts';
import { CONFIG_NAME } from '../runner/config/config-name.ts';
import { LAB_ENTRIES } from '../runner/submission/lab-entries.ts';
import type { Places, Sign, Submission, SubmissionKind } from '../runner/submission/submission.ts';
import type { LabEntry } from '../testkit/lab-test/lab-entry.ts';
import { GLOMERS } from './glomers-submission.ts';
import { LANGUAGES, USUAL_LANGUAGE } from './list.ts';

const OF_LANGUAGES = LANGUAGES.flatMap(({ kinds }) => kinds);

/** The first one that finds its files in a folder counts. */
const KINDS: readonly SubmissionKind[] = [
  ...OF_LANGUAGES.filter(({ isCertain }) => isCertain),
  GLOMERS,
  ...OF_LANGUAGES.filter(({ isCertain }) => !isCertain),
];

/** Files by which any folder with code is known. */
export const SIGNS: readonly Sign[] = [...signsOf(LAB_ENTRIES), [CONFIG_NAME, 'config']];

/** The same in a course with these labs. */
export function signsFor(labs: readonly LabEntry[] = []): Sign[] {
  return uniqueBy([...SIGNS, ...signsOf(labs)], (sign) => sign.join(' '));
}

function signsOf(labs: readonly LabEntry[]): Sign[] {
  return KINDS.flatMap((kind) => kind.signsOf?.(labs) ?? []);
}

/** Tells whether a folder has code in the usual language, which {@link findSubmission} assumes even if it has none. */
export function hasUsualCode(folder: string, places: Places = {}): boolean {
  return USUAL_LANGUAGE.kinds.some((kind) => kind.find(folder, places) !== undefined);
}

/**
 * The submission in a folder, at its real path: compilers name files by that, and caches know a folder by it. One without
 * any code is in the usual language.
 */
export function findSubmission(path: string, places: Places = {}): Submission {
  const folder = realPath(path);
  for (const kind of KINDS) {
    const submission = kind.find(folder, places);
    if (submission !== undefined) return submission;
  }
  return USUAL_LANGUAGE.workspaceAt(folder, places);
}
