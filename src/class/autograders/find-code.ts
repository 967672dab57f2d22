import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';
import { LabsError, orError } from '../../base/errors.ts';
import { firstNames } from '../../base/first-names.ts';
import { groupBy } from '../../base/group-by.ts';
import { realPath, shownPath } from '../../base/paths.ts';
import { printNotes } from '../../base/print-notes.ts';
import { remembered } from '../../base/remembered.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';
import { entriesOf } from '../../labs/courses/course.ts';
import { signsFor } from '../../languages/find-submission.ts';
import type { ReportDocument } from '../../report/document.ts';
import type { Workspace } from '../../round/plan/workspace.ts';
import { CONFIG_NAME } from '../../runner/config/config-name.ts';
import { findIsolation } from '../../runner/execution/isolation.ts';
import { unbuiltRun } from '../../runner/execution/unbuilt-run.ts';
import { handoutsBelow } from '../../runner/submission/code-folders.ts';
import { folderTree } from '../../runner/submission/folder-tree.ts';
import { type HandIn, reviewItemOf } from '../../runner/verdict/hand-in.ts';
import { ruled } from '../../runner/verdict/ruling.ts';
import type { FinishedRun } from '../../runner/verdict/run-result.ts';
import { DOUBTFUL_HAND_IN } from '../../runner/verdict/submission-rulings.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { absentCodeIn, mayPointToCode } from '../intake/absent-code.ts';
import { submissionAt } from '../intake/find-submissions.ts';
import { isArchive } from '../intake/outside-modules.ts';
import { readHandout } from '../intake/staff-files.ts';
import { stubsIn } from '../intake/stray-code.ts';
import { IGNORED_FOLDERS, readSubmission, TOLD_MAX } from '../intake/submission-files.ts';
import { takeFiles } from '../intake/take-files.ts';

export interface FoundCode {
  /** Undefined if the code is in its usual place, or none could be taken from the submission. */
  copy: string | undefined;
  /** The folder that was copied; undefined if the files come from an archive, or had no common folder. */
  folder: string | undefined;
  /** Replaces the paths of files in the copy by those of their originals, as seen from the working directory. */
  withOriginalPaths(document: ReportDocument): ReportDocument;
  /** Takes the verdict from the runs that `labs grade` would leave to a review. */
  withReview(results: readonly FinishedRun[]): FinishedRun[];
}

const NO_COPY: Omit<FoundCode, 'withReview'> = {
  copy: undefined,
  folder: undefined,
  withOriginalPaths: (document) => document,
};

/**
 * A copy of the code that `labs grade` would find in the submission: in a subfolder, in an archive, or in loose Go files.
 * Code in its usual place is not copied.
 */
export async function findCode({
  config: { entries, limits, handout, course },
  submission: { folder },
}: Workspace): Promise<FoundCode> {
  const layout = handout === undefined || realPath(handout.folder) === folder ? undefined : readHandout(handout).layout;
  const has = (file: string) => existsSync(join(folder, file));
  const labs = entriesOf(course);
  const usual = [...signsFor(labs).map(([file]) => file), ...Object.values(entries)].filter(has);
  const stubsAt = (code: string) => remembered((lab: LabEntry) => stubsIn(code, handout ? [] : [lab], entries, labs));
  const codeFolder = temporaryFolder('labs-code-');
  const take = () => {
    const { sandbox } = findIsolation({ limits, isStrict: false }).isolation;
    return takeFiles(submissionAt(folder), { entries, labs, codeFolder, sandbox, layout }, codeFolder);
  };
  // Loose Go files may come with their go.mod.
  if (layout === undefined && usual.some((file) => file !== 'go.mod' && file !== CONFIG_NAME)) {
    const handouts = handoutsBelow(folder).map((path) => relative(folder, path) || '.');
    const taken = ownFilesIn(folder).some(isArchive) ? await take() : undefined;
    const outsideModules = (taken && 'digest' in taken && taken.outsideModules) || [];
    const handIn = { ...(handouts.length > 1 && { handouts }), ...absentCodeAt(folder), outsideModules };
    return { ...NO_COPY, withReview: reviewBy(handIn, stubsAt(folder)) };
  }
  const taken = await take();
  if ('digest' in taken) {
    const copy = join(codeFolder, taken.digest);
    return { ...foundCode(copy, folder), withReview: reviewBy(taken, stubsAt(copy)) };
  }
  printNotes('note', [taken.question]);
  return { ...NO_COPY, withReview: reviewBy(taken, () => ({})) };
}

/** Code in its usual place is built there, so a link is absent only if it leads nowhere. */
function absentCodeAt(folder: string): HandIn {
  const paths: string[] = [];
  const read = orError(() =>
    readSubmission(folder, (path) => {
      paths.push(path);
      return mayPointToCode(path);
    }),
  );
  if (read instanceof LabsError) return {};
  const broken = read.links?.filter((path) => !existsSync(join(folder, path))) ?? [];
  const absentCode = firstNames(absentCodeIn(read.files, broken, paths), TOLD_MAX);
  return absentCode.length === 0 ? {} : { absentCode };
}

function reviewBy(ofUpload: HandIn, ofLab: (lab: LabEntry) => HandIn): FoundCode['withReview'] {
  return (results) =>
    results.map((result) => {
      const item = reviewItemOf({ ...ofUpload, ...ofLab(result.plannedRun.test.entry) }, [result.run]);
      if (item === undefined) return result;
      const { failure } = result.run;
      const details = failure && ofUpload.question === undefined ? new Set([failure.message, failure.actual]) : [];
      const hint = 'correct this and submit again, or ask the staff for a review';
      const run = unbuiltRun([item, ...details].join('\n'), { hint });
      return { ...result, run: ruled(run, DOUBTFUL_HAND_IN, { is: 'undecided', failure: run.failure }) };
    });
}

function ownFilesIn(submission: string): string[] {
  return folderTree(submission, (folder) => !IGNORED_FOLDERS.has(basename(folder))).files;
}

function foundCode(copy: string, submission: string): Omit<FoundCode, 'withReview'> {
  // A name that is not UTF-8 cannot be looked up again.
  const paths = ownFilesIn(submission).filter(existsSync);
  const candidates = groupBy(paths, (path) => basename(path));
  const files = folderTree(copy).files.map((path) => {
    const [name, content] = [relative(copy, path), readFileSync(path)];
    const equal = (candidates.get(basename(name)) ?? []).filter(
      (each) => statSync(each).size === content.length && readFileSync(each).equals(content),
    );
    const inPlace = equal.filter((each) => each.endsWith(sep + name));
    return { name, equal, roots: inPlace.map((each) => each.slice(0, -name.length - 1)) };
  });
  const folder = files[0]?.roots.find((root) => files.every(({ roots }) => roots.includes(root)));
  const originals = new Map(
    files.flatMap(({ name, equal: [first] }) =>
      first === undefined ? [] : [[name, shownPath(folder === undefined ? first : join(folder, name))] as const],
    ),
  );
  const names = [...originals.keys()].map((name) => name.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&'));
  const places = new RegExp(`(?<![^\\s(])(?:${names.join('|')})(?=:\\d)`, 'g');
  const originalOf = (name: string) => originals.get(name) ?? name;
  const replace = (field: string, value: unknown) => {
    // `text` is a quoted line of the student's code.
    if (typeof value !== 'string' || field === 'text') return value;
    // Stacks and the compiler's errors have their places as FILE:LINE.
    return field === 'file' ? originalOf(value) : value.replaceAll(places, originalOf);
  };
  return { copy, folder, withOriginalPaths: (document) => JSON.parse(JSON.stringify(document), replace) };
}
