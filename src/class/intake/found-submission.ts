import { basename, dirname, resolve } from 'node:path';
import { known } from '../../base/assert.ts';
import { groupBy } from '../../base/group-by.ts';
import { DOWNLOAD_OF_CLASSROOM_50 } from '../people/classroom50.ts';
import type { Person } from '../people/keys.ts';
import { OWN_NUMBER, type PlatformName, uploaderOf } from './platform-name.ts';

/** A submission that has been found, not read. `id` and `student` say whose it is, as far as its name does. */
export interface FoundSubmission extends Person, Pick<PlatformName, 'order' | 'isLate' | 'time'> {
  /** The place of the submission, for messages. */
  shown: string;
  platform: PlatformName['platform'] | 'Gradescope' | undefined;
  /** The files and folders that were handed in: one, or several uploads to a platform. */
  uploads: readonly Upload[];
  /** The reason for which it cannot be read, if that is known already. */
  problem?: string | undefined;
  /** The submissions in a folder that looks like a download, but may be a student's. */
  inside?: readonly FoundSubmission[];
  /** True if the submission comes from such a folder. */
  isFromPossibleDownload?: boolean;
  /** The student's clone, if a roster's path leads into it. */
  clone?: string | undefined;
  /** True if GitHub has made the archive (`isArchiveOf`). */
  isFromGitHub?: boolean;
  /** The highest `order` in Gradescope's export, and the times of the student's submissions that are not active. */
  gradescope?: { exportOrder: number; otherTimes: readonly string[] };
}

export interface Upload {
  path: string;
  /** The name that the student gave it; empty for a folder whose contents are the submission. */
  name: string;
}

/** A file or folder that somebody handed in. */
export interface Place {
  path: string;
  shown: string;
  /** The name without the ending of an archive. */
  name: string;
  platform: PlatformName | undefined;
  problem?: string | undefined;
}

/** The submissions among the files of one folder. The uploads of one student are one submission. */
export function joinUploads(places: readonly Place[]): FoundSubmission[] {
  const byStudent = groupBy(places, ({ path, platform }) => (platform === undefined ? path : uploaderOf(platform)));
  const found = [...byStudent.values()].flatMap((own) => {
    // Names that only look like a platform's have the same upload twice.
    if (new Set(own.map(({ platform }) => platform?.upload)).size === own.length) return [asSubmission(own)];
    return own.map((place) => asSubmission([{ ...place, platform: undefined }]));
  });
  // In `ann_3_2026_lab.zip` and `bob_3_2026_lab.zip`, the 3 is nobody's id in Canvas.
  const byNumber = groupBy(found, ({ student }) => student.canvas_id);
  return found.map((each) => {
    const { id, shown, uploads, problem, student } = each;
    const isAlike = student.canvas_id !== undefined && byNumber.get(student.canvas_id)?.length !== 1;
    return isAlike ? { id, shown, uploads, problem, platform: undefined, student: {} } : each;
  });
}

export function asSubmission(all: readonly Place[]): FoundSubmission {
  const newestFirst = all.toSorted((a, b) => (b.platform?.order ?? 0) - (a.platform?.order ?? 0));
  const { name, shown, platform } = known(newestFirst[0], 'place of a submission');
  // Blackboard and Autolab hand over every attempt. The last one counts. Canvas numbers each file of one attempt.
  const places = newestFirst.filter(
    (place) => platform?.platform === 'Canvas' || place.platform?.order === platform?.order,
  );
  const uploads = places.map((place) => ({ path: place.path, name: place.platform?.file ?? '' }));
  const twice = uploads.find(
    (upload, i) => upload.name !== '' && uploads.findIndex((other) => other.name === upload.name) !== i,
  );
  const {
    upload: _upload,
    file: _file,
    ...facts
  } = platform ?? { id: name.normalize('NFC'), student: {}, platform: undefined };
  const problem = places.find((place) => place.problem !== undefined)?.problem;
  return { ...facts, shown, uploads, problem: problem ?? (twice && `two uploads are called ${basename(twice.name)}`) };
}

/** The `CLASSROOM-ASSIGNMENT-` of the download of Classroom 50 in which a submission lies; undefined for any other. */
export function classroom50AssignmentOf({ shown, platform }: FoundSubmission): string | undefined {
  const download = basename(dirname(resolve(shown))).replace(/\.zip$/i, '');
  return platform === undefined ? DOWNLOAD_OF_CLASSROOM_50.exec(download)?.[1] : undefined;
}

/** True if a submission has the place of a repository's archive in the download of Classroom 50. */
export function isArchiveOf(found: FoundSubmission, repository: string | undefined): boolean {
  const assignment = classroom50AssignmentOf(found);
  return assignment !== undefined && `${assignment}${found.id}`.toLowerCase() === repository?.toLowerCase();
}

/** True if a platform seems to have named the contents of a folder. `lab_2_2026_final.zip` only has the form of Canvas. */
export function looksLikeDownload(contents: readonly FoundSubmission[]): boolean {
  const uploads = contents.filter(({ platform, order }) => platform !== undefined && !OWN_NUMBER.test(`${order}`));
  // A small number is that of a lab.
  const hasUsers = uploads.some(({ student }) => !/^\d\d?$/.test(student.canvas_id ?? ''));
  if (uploads.length === 1) return hasUsers && contents.length === 1;
  return hasUsers || new Set(uploads.map(({ id }) => id)).size > 1;
}
