import { existsSync, mkdtempSync, readdirSync, type Stats, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { orElse } from '../../base/or-else.ts';
import { signsFor } from '../../languages/find-submission.ts';
import { fileAt } from '../../runner/submission/file-at.ts';
import { DOWNLOAD_OF_CLASSROOM_50 } from '../people/classroom50.ts';
import { archiveEnding } from './archive/extract-archive.ts';
import { asSubmission, type FoundSubmission, joinUploads, looksLikeDownload, type Place } from './found-submission.ts';
import { gradescopeSubmissions } from './gradescope-export.ts';
import { nameOfWork } from './open-upload.ts';
import { GRADESCOPE_LIST, platformName, studentsAmong, withKnownAddress } from './platform-name.ts';
import { unpackInSandbox } from './read-in-sandbox.ts';
import type { TakeOptions } from './take-files.ts';

export interface Search extends Pick<TakeOptions, 'sandbox' | 'layout' | 'labs'> {
  /** A folder for unpacked downloads. */
  scratch: string;
  /** True if a student of the class goes by this name. */
  isStudent: (name: string) => boolean;
  /** True if a submission of this name would be somebody's, also as a clone or a group's work. Absent without a roster. */
  hasOwner?: ((name: string) => boolean) | undefined;
  /** Gets the place of each file that is neither a folder nor an archive. */
  onIgnored: (shown: string) => void;
}

/** A folder full of submissions, or an unpacked download. */
interface Collection {
  path: string;
  shown: string;
  /** Name → the reason for which it could not be unpacked. */
  problems?: ReadonlyMap<string, string>;
}

/** Words in the names that platforms and staff give to downloads. */
const DOWNLOAD = /(?<![a-z])(submissions|downloads?|canvas|moodle|gradebook|export)(?![a-z])/i;

/**
 * The submissions that these paths stand for. A folder with a lab's module or a config is one submission. In any other
 * folder, and in the zip of a platform, each folder and each archive is one. Only names that the staff or a platform
 * wrote say whose a submission is: names inside a student's folder mean nothing here.
 *
 * @throws LabsError when there is no such path, or nothing in it.
 */
export async function findSubmissions(paths: readonly string[], search: Search): Promise<FoundSubmission[]> {
  const found: FoundSubmission[] = [];
  const single: Place[] = [];
  const named = new Map(paths.map((each) => [resolve(each), each]));
  for (const path of named.values()) {
    const place = requirePlace(path);
    const isFolder = statsOf(path)?.isDirectory() === true;
    if (isFolder && readable(path)?.length === 0) throw nothingThere(`the folder ${path} is empty`);
    const collection = isOwned(place, search)
      ? undefined
      : isFolder
        ? place
        : await asDownload(place, search, { studentsMin: 1, isAlone: paths.length === 1 });
    const inside = collection === undefined ? [] : await submissionsIn(collection, search);
    if (inside.length === 0) single.push(place);
    // A download may be named beside the folder in which it lies.
    found.push(...inside.filter(({ shown, platform }) => platform !== undefined || !named.has(resolve(shown))));
  }
  return [...found, ...joinUploads(withWholeLogins(single, search.isStudent))];
}

/** The submission at a path, whatever its form. @throws LabsError when there is none. */
export function submissionAt(path: string): FoundSubmission {
  return asSubmission([requirePlace(path)]);
}

async function submissionsIn(collection: Collection, search: Search): Promise<FoundSubmission[]> {
  const { path } = collection;
  const places = placesIn(collection, search);
  if (namesIn(collection).includes(GRADESCOPE_LIST)) return gradescopeSubmissions(path, places);
  const downloads = await downloadsAmong(places, search);
  const unowned = new Map(places.filter((place) => !isOwned(place, search)).map((place) => [place.shown, place]));
  const found = joinUploads(places.filter((place) => !downloads.has(place))).map((each) => {
    const folder = each.platform === undefined ? unowned.get(each.shown) : undefined;
    const inside = folder === undefined ? [] : joinUploads(placesIn(folder, { ...search, onIgnored: () => {} }));
    return looksLikeDownload(inside) ? { ...each, inside } : each;
  });
  for (const download of downloads.values()) found.push(...(await submissionsIn(download, search)));
  return found;
}

function namesIn({ path, problems }: Collection): string[] {
  return [...new Set([...(readable(path) ?? []), ...(problems?.keys() ?? [])])].sort();
}

function placesIn(collection: Collection, search: Search): Place[] {
  const { path, shown, problems } = collection;
  const places = namesIn(collection).flatMap((name): Place[] => {
    // A run folder may lie among the submissions.
    if (name === GRADESCOPE_LIST || search.scratch.startsWith(`${resolve(path, name)}/`)) return [];
    const place = placeAt(join(path, name));
    if (place !== undefined) return [{ ...place, shown: join(shown, name), problem: problems?.get(name) }];
    search.onIgnored(join(shown, name));
    return [];
  });
  return withWholeLogins(places, search.isStudent);
}

/**
 * The places in a folder that are certainly downloads. A student can fill a folder so that it looks like one. So it must
 * also be called like a download, or stand among nothing but downloads.
 */
async function downloadsAmong(places: readonly Place[], search: Search): Promise<Map<Place, Collection>> {
  const downloads = new Map<Place, Collection>();
  const isCalled = ({ name }: Place) => DOWNLOAD.test(name);
  let hasStudents = false;
  for (const place of places) {
    if (hasStudents && !isCalled(place)) continue;
    const download = isOwned(place, search)
      ? undefined
      : await asDownload(place, search, { studentsMin: isCalled(place) ? 1 : 2, isAlone: places.length === 1 });
    if (download === undefined) hasStudents = true;
    else downloads.set(place, download);
  }
  return hasStudents ? new Map([...downloads].filter(([place]) => isCalled(place))) : downloads;
}

async function asDownload(
  { path, shown, name }: Place,
  { sandbox, scratch, hasOwner }: Search,
  { studentsMin, isAlone }: { studentsMin: number; isAlone: boolean },
): Promise<Collection | undefined> {
  if (statsOf(path)?.isDirectory())
    return studentsAmong(readable(path) ?? []) >= studentsMin ? { path, shown } : undefined;
  if (!/\.zip$/i.test(path)) return undefined;
  const into = mkdtempSync(join(scratch, 'download-'));
  try {
    const download = { path: resolve(path), into, studentsMin };
    let unpacked = await unpackInSandbox(download, sandbox);
    if ('tops' in unpacked && holdsClass({ name, tops: unpacked.tops, studentsMin }, hasOwner))
      unpacked = await unpackInSandbox({ ...download, studentsMin: 0 }, sandbox);
    return 'tops' in unpacked ? undefined : { path: into, shown, problems: new Map(unpacked.problems) };
  } catch (error) {
    // Among others, a damaged zip becomes an incomplete submission, so that the others are graded.
    if (!(error instanceof LabsError) || (isAlone && DOWNLOAD.test(name))) throw error;
    return undefined;
  }
}

/**
 * True for a zip whose entries are simply named after students, as Classroom 50's `USER.zip` are. A student's own zip may
 * have such entries, too. So the zip's name must be nobody's, or, without a roster, the one that the platform gives it.
 */
function holdsClass(
  { name, tops, studentsMin }: { name: string; tops: readonly string[]; studentsMin: number },
  hasOwner: Search['hasOwner'],
): boolean {
  if (hasOwner?.(name) || tops.length === 0) return false;
  if (DOWNLOAD_OF_CLASSROOM_50.test(name) && tops.every((top) => top.endsWith('.zip'))) return true;
  const owned = tops.filter((top) => hasOwner?.(top.slice(0, top.length - (archiveEnding(top)?.length ?? 0))));
  return owned.length >= studentsMin && 2 * owned.length >= tops.length;
}

/** True for a place that is certainly one student's. Canvas and Blackboard make no folders. */
function isOwned({ path, name, platform }: Place, { isStudent, layout, labs }: Search): boolean {
  if (isStudent(name) || platform?.platform === 'Moodle') return true;
  if (!statsOf(path)?.isDirectory()) return platform !== undefined;
  return (
    readable(path) === undefined ||
    [...signsFor(labs), ...(layout?.sources ?? [])].some(([file]) => isFile(join(path, file)))
  );
}

function requirePlace(path: string): Place {
  if (!existsSync(path)) throw nothingThere(`${path} does not exist`);
  const place = placeAt(path);
  if (place !== undefined) return place;
  throw new LabsError('no-submission', `${path} is neither a folder nor an archive`, {
    hint: 'name folders or archives with submissions; a table needs --roster or --extensions in front of it',
  });
}

function nothingThere(message: string): LabsError {
  const hint = 'give `labs grade` the folders that contain the students’ submissions';
  return new LabsError('no-submission', message, { hint });
}

/** A file that has vanished, or a link to nowhere, is somebody's submission all the same. Reading it gives the reason. */
function placeAt(path: string): Place | undefined {
  const stats = statsOf(path);
  if (stats !== undefined && !stats.isFile() && !stats.isDirectory()) return undefined;
  const file = basename(path);
  const [name, platform] = [stats?.isDirectory() ? file : nameOfWork(file), platformName(file)];
  const isWork = name !== undefined || stats === undefined || platform !== undefined;
  return isWork ? { path, shown: path, name: name ?? file, platform } : undefined;
}

/** The names in a folder, without hidden ones; undefined if it cannot be read. */
function readable(folder: string): string[] | undefined {
  return orElse(() => readdirSync(folder).filter((name) => !/^(\.|node_modules$|__MACOSX$)/.test(name)), undefined);
}

function statsOf(path: string): Stats | undefined {
  return orElse(() => statSync(path), undefined);
}

function isFile(path: string): boolean {
  return orElse(() => fileAt(path) !== undefined, false);
}

/**
 * Corrects Autolab's addresses, and completes Blackboard's logins. `Lab_2_b_oneil_attempt_…` does not show where the assignment's title
 * ends, and `oneil` may be somebody else. The title is what all names begin with, unless the roster has a longer login.
 */
export function withWholeLogins(places: readonly Place[], isStudent: (name: string) => boolean): Place[] {
  const heads = places.filter(({ platform }) => platform?.platform === 'Blackboard').map(wordsOf);
  const titleWords = (heads[0] ?? []).findIndex((word, i) =>
    heads.some((words) => words[i] !== word || i === words.length - 1),
  );
  return places.map((place) => {
    if (place.platform?.platform !== 'Blackboard')
      return { ...place, platform: place.platform && withKnownAddress(place.platform, isStudent) };
    const words = wordsOf(place);
    // Files of several assignments share no title.
    const logins = words.map((_, i) => words.slice(i).join('_')).slice(1, (titleWords || words.length) + 1);
    const login = logins.find(isStudent) ?? logins.at(-1) ?? place.platform.id;
    return { ...place, platform: { ...place.platform, id: login, student: { login } } };
  });
}

/** The words of the title and the login. */
function wordsOf({ path }: Place): string[] {
  return basename(path)
    .replace(/_attempt_\d{4}-.*/s, '')
    .split('_');
}
