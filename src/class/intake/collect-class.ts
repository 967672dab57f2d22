import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { groupBy, uniqueBy } from '../../base/group-by.ts';
import { timeWarnings } from '../grades/time-warnings.ts';
import { NUMBERED_GROUP } from '../people/classroom50.ts';
import { type Extensions, withExtensions } from '../people/extensions.ts';
import { joinRosters, type Member } from '../people/join-rosters.ts';
import { isTestStudent } from '../people/keys.ts';
import { ownersInName, resembling } from '../people/owners-in-name.ts';
import { Register } from '../people/register.ts';
import type { Roster } from '../people/roster.ts';
import type { LatePolicy } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { ownerTest } from './clone-names.ts';
import { chosenUploads, type DroppedUpload, joinDropped, withoutInherited } from './dropped-uploads.ts';
import { findOwners, hasPath, matchOf, newOwners, type Owner } from './find-owners.ts';
import { findSubmissions } from './find-submissions.ts';
import { type FoundSubmission, isArchiveOf } from './found-submission.ts';
import { markStrays, NOTHING } from './mark-strays.ts';
import { reassignUploads } from './reassign-uploads.ts';
import { withTime } from './submission-time.ts';
import { type TakenFiles, type TakeOptions, takeFiles } from './take-files.ts';
import { uploadOrder } from './upload-order.ts';

export interface CollectOptions extends TakeOptions {
  paths: readonly string[];
  /** Everything that is found is graded. What a roster lacks needs review. */
  rosters: readonly Roster[];
  extensions: readonly Extensions[];
  before: readonly ClassEntry[];
  /** Those of `before` whose time also holds for code that has changed. */
  keepingTime?: readonly ClassEntry[];
  /** Those of earlier starts, and those that are forgotten today. */
  dropped?: readonly DroppedUpload[];
  policy: LatePolicy | null;
  /** Number of submissions that are read at the same time; absent: 1. */
  jobs?: number;
  onProgress?: (read: number, all: number) => void;
}

export interface CollectedClass {
  /** In the order of their ids. */
  entries: ClassEntry[];
  /** For the next start. */
  dropped: DroppedUpload[];
  /** Warnings for the person who grades, also about everything that was passed over. */
  warnings: string[];
}

/** Students read this on their pages, so only the warning names the files and the other people. */
const UNCLEAR = 'it is unclear which submission is this student’s';
const PERHAPS_IGNORED = 'a file that is neither a folder nor an archive may be this student’s';

/**
 * Finds out who handed in what, and keeps a copy of it. The class only grows: students, code, times and extensions of
 * earlier starts stay until newer ones replace them. A submission that cannot be read affects no other.
 *
 * @param take reads one submission.
 * @throws LabsError when the paths or the rosters make no sense.
 */
export async function collectClass(options: CollectOptions, take = takeFiles): Promise<CollectedClass> {
  const warnings = new Set<string>();
  const warn = (warning: string) => void warnings.add(warning);
  const scratch = resolve(options.codeFolder, '.intake');
  rmSync(scratch, { recursive: true, force: true });
  mkdirSync(scratch, { recursive: true });
  try {
    const joined = joinRosters(options.rosters, options.before, warn);
    const hasRoster = joined.some(({ isListed }) => isListed);
    // An upload that has been a student of its own must not change how today's are read.
    const people = joined.filter(({ isListed }) => isListed || !hasRoster);
    const register = new Register(people);
    const isStudent = (id: string) => register.find({ id }).kind !== 'unknown';
    const hasOwner = people.length === 0 ? undefined : ownerTest(people);
    const ignored: string[] = [];
    const onIgnored = (shown: string) => {
      ignored.push(shown);
      warn(`ignored: ${shown} is neither a folder nor an archive`);
    };
    const searched = await findSubmissions(options.paths, { ...options, scratch, isStudent, hasOwner, onIgnored });
    const found = openPossibleDownloads(joined, searched, warn);
    const { members, inDoubt } = reassignUploads(joined, found);
    const { owners, strays } = findOwners(members, found, warn);
    owners.push(...newOwners(strays, owners));
    for (const owner of owners.filter(({ sources, isUnclear }) => sources.length === 0 && !isUnclear)) {
      owner.isUnclear = inDoubt.has(owner.id);
      if (owner.isUnclear || (found.length === 0 && owner.earlier?.question === UNCLEAR))
        warn(`it is unclear which upload is that of ${owner.id}; grade the download again, with a roster that tells`);
    }
    const unusable = unusableFiles(ignored, owners);
    // One member's time is that of the whole group, as far as it has handed in together.
    const workOf = ({ id, sources: [source], student: { group }, earlier }: Owner) =>
      source ?? (group && earlier?.digest ? `${group} ${earlier.digest}` : id);
    const together = groupBy(owners, workOf);
    const statedFor = (owner: Owner) => {
      const team = [owner, ...(together.get(workOf(owner)) ?? []).toReversed()];
      if (owner.time || owner.platformTime) return owner;
      const { platformTime, attempts } = team.find((each) => each.platformTime) ?? owner;
      return { time: team.find((each) => each.time)?.time, platformTime, attempts };
    };
    const mayEndDoubts = options.rosters.length > 0 && found.length > 0;
    const handIns = owners.map((owner) => {
      // A roster may have shown that the submission in doubt is somebody else's.
      if (mayEndDoubts && owner.earlier?.question === UNCLEAR && owner.earlier.digest === '')
        owner.earlier = { ...owner.earlier, isMissing: true };
      return { owner, ...(unusable.get(owner) ?? newSource(owner, warn)) };
    });
    const staffPaths = [options.codeFolder, ...options.rosters.map(({ file }) => file)].map((each) => resolve(each));
    const places = [...staffPaths, ...owners.flatMap(({ path }) => path ?? [])];
    for (const { owner, source } of handIns) {
      if (owner.path && source && source.platform === undefined) source.clone = cloneAround(owner.path, places);
      if (source && owner.attempts?.some(({ repository }) => isArchiveOf(source, repository)))
        source.isFromGitHub = true;
    }
    const taken = await takeAll(
      handIns.flatMap(({ source }) => source ?? []),
      (source, place) => take(source, options, join(scratch, `submission-${place}`)),
      options,
    );
    let entries: ClassEntry[] = [];
    for (const { owner, source, question } of handIns) {
      if (isTestStudent(owner) && (source ?? question ?? owner.earlier) === undefined) continue;
      const files = source && taken.get(source.uploads);
      const { earlier } = owner;
      const keepsTime = earlier !== undefined && (options.keepingTime?.includes(earlier) ?? false);
      const entry = entryOf(owner, question === undefined ? files : { question });
      const timed = withTime(entry, { earlier, source, stated: statedFor(owner), keepsTime, policy: options.policy });
      entries.push(withPlatformDeadline(timed, owner));
    }
    const dropped = joinDropped(options.dropped ?? [], chosenUploads(entries, owners));
    entries = markStrays(withoutInherited(entries, { owners, dropped }, warn), { owners, dropped }, warn);
    if (entries.every(({ isMissing, isStray }) => isMissing || isStray)) {
      const unlisted = entries.filter(({ isListed }) => !isListed);
      throw noneFound(people[0]?.id ?? '', unlisted);
    }
    entries = withExtensions(entries, options.extensions, warn);
    entries.sort((a, b) => (a.id < b.id ? -1 : 1));
    return { entries, dropped, warnings: [...warnings, ...timeWarnings(entries, options.policy)] };
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/**
 * The clone of which a path is a part. A repository that also has another of the class's places, such as a roster or a
 * classmate's code, is the staff's.
 */
function cloneAround(path: string, places: readonly string[]): string | undefined {
  for (let folder = path; folder !== dirname(folder); folder = dirname(folder)) {
    if (places.some((place) => place !== path && place.startsWith(folder + sep))) break;
    if (existsSync(join(folder, '.git'))) return folder === path ? undefined : folder;
  }
  return undefined;
}

/** Reads submissions side by side. The members of a group in Gradescope's export share their uploads. */
async function takeAll(
  sources: readonly FoundSubmission[],
  take: (source: FoundSubmission, place: number) => Promise<TakenFiles>,
  { jobs = 1, onProgress }: CollectOptions,
): Promise<Map<FoundSubmission['uploads'], TakenFiles>> {
  const distinct = uniqueBy(sources, ({ uploads }) => uploads);
  const taken = new Map<FoundSubmission['uploads'], TakenFiles>();
  const waiting = distinct.entries();
  const errors: unknown[] = [];
  const work = async (): Promise<void> => {
    for (const [place, source] of waiting) {
      if (errors.length > 0) return;
      onProgress?.(taken.size, distinct.length);
      taken.set(source.uploads, await take(source, place));
    }
  };
  // After an error the other readers end first, because their folders are about to be removed.
  await Promise.all(Array.from({ length: jobs }, () => work().catch((error: unknown) => errors.push(error))));
  if (errors.length > 0) throw errors[0];
  return taken;
}

interface HandIn {
  source?: FoundSubmission | undefined;
  question?: string;
}

/** The submission that has to be read for a student. There is none if the run has a newer one, or in case of doubt. */
function newSource(
  { id, path, sources: [source], isUnclear, earlier }: Owner,
  warn: (warning: string) => void,
): HandIn {
  if (path && source === undefined) warn(`the roster gives ${id} the path ${path}, which does not exist`);
  if (isUnclear) return { question: UNCLEAR };
  const order = path ? 'unrelated' : uploadOrder(source, earlier);
  if (order === 'older') {
    warn(`${source?.shown} is not read, because the run has a later upload of ${id}; --forget ${id} drops that one`);
    return {};
  }
  if (order !== 'unclear') return { source };
  warn(
    `${source?.shown} is active in this export of Gradescope, but the run has submission_${earlier?.upload?.order} of ${id}; ` +
      `if this export is the latest, repeat the command with --forget ${id}, and else grade the latest`,
  );
  return {
    question: 'two exports of Gradescope have different active submissions, and it is unclear which one is the later',
  };
}

/** The last table of a platform that could show a student's deadline counts. */
function withPlatformDeadline({ platformDeadline: _, ...entry }: ClassEntry, owner: Owner): ClassEntry {
  const { earlier, platformDeadline = earlier?.platformDeadline } = owner;
  return { ...entry, ...(platformDeadline && { platformDeadline }) };
}

function entryOf(owner: Owner, files: TakenFiles | undefined): ClassEntry {
  const { id, student, isListed, isEnrolled = false, isOfGroup, path, earlier } = owner;
  const nothing = { digest: '', problem: null, isMissing: false, leftOut: [], submittedAtMs: null };
  const facts = {
    id,
    student,
    isListed,
    isEnrolled,
    hasPath: hasPath(owner),
    extension: earlier?.extension ?? null,
    ...(earlier?.adjustments && { adjustments: earlier.adjustments }),
    ...(earlier?.term && { term: earlier.term }),
  };
  if (files !== undefined && 'digest' in files)
    return { ...nothing, ...files, ...facts, ...(isOfGroup && { isOfGroup }) };
  if (earlier !== undefined && !earlier.isMissing) return { ...earlier, ...files, ...facts };
  if (files !== undefined) return { ...nothing, ...files, ...facts };
  const problem = path ? `nothing was found at the roster’s path, ${basename(path)}` : NOTHING;
  return { ...nothing, ...facts, problem, isMissing: true };
}

/** A file such as `ann.pdf` may be all that a student has handed in. */
function unusableFiles(files: readonly string[], owners: readonly Owner[]): Map<Owner, HandIn> {
  const listed = owners.filter(({ isListed }) => isListed);
  const register = new Register(listed);
  const isAbsent = ({ sources, isUnclear, earlier }: Owner) => sources.length === 0 && !isUnclear && !earlier?.digest;
  const handIns = new Map<Owner, HandIn>();
  for (const file of files.map((each) => basename(each))) {
    const id = file.replace(/(\.tar)?\.[a-z]\w*$/i, '');
    const named = ownersInName(id, register)?.people;
    for (const owner of (named ?? resembling({ id, student: {} }, listed)).filter(isAbsent)) {
      // The student reads the question, so it names no file that may be a classmate's.
      if (named) handIns.set(owner, { question: `only ${file} was found, which is neither a folder nor an archive` });
      else if (!handIns.has(owner) && owner.student.excused !== 'yes')
        handIns.set(owner, { question: PERHAPS_IGNORED });
    }
  }
  return handIns;
}

function noneFound(id: string, found: readonly ClassEntry[]): LabsError {
  const names = found.map((submission) => submission.id).slice(0, 5);
  const groups = names.some((name) => NUMBERED_GROUP.test(name))
    ? '; for the groups of Classroom 50, collect the scores and add their table with --roster'
    : '';
  return new LabsError('no-submission', 'no submission belongs to a student of the roster', {
    hint:
      names.length === 0
        ? 'name the folder with the submissions: labs grade DIR --roster FILE'
        : `the ids of the roster must be the names of the submissions: the first id is '${id}', and the submissions are ${names.join(', ')}${groups}`,
  });
}

/**
 * Replaces folders that look like downloads by the submissions in them. The staff's `section-a` cannot be told from the
 * folder of a student who imitates a platform's names. So such a folder only speaks for people who have no other
 * submission. A folder that speaks for nobody is one student's.
 */
export function openPossibleDownloads(
  members: readonly Member[],
  found: readonly FoundSubmission[],
  warn: (warning: string) => void,
): readonly FoundSubmission[] {
  if (found.every(({ inside }) => inside === undefined)) return found;
  const { owners } = findOwners(members, found, () => {});
  const register = new Register(owners);
  // A roster may give a folder to a student by its path, or to a group by its name.
  const listed = new Set(owners.flatMap(({ isListed, sources }) => (isListed ? sources.map(placeOf) : [])));
  const isFree = (source: FoundSubmission) => {
    const { match, group } = matchOf(source, register);
    // Without a roster, a namesake on another platform is another student.
    if (match.kind === 'found' && match.by === 'name' && !match.person.isListed && !match.person.earlier) return true;
    const people = match.kind === 'found' ? [match.person] : match.kind === 'unclear' ? match.people : [];
    return ![...people, ...group].some(hasOtherWork);
  };
  return found.flatMap((folder) => {
    const { inside, shown } = folder;
    if (inside === undefined || listed.has(placeOf(folder))) return [folder];
    const free = inside.filter(isFree);
    for (const other of inside.filter((source) => !free.includes(source))) {
      warn(
        `${other.shown} does not count for ${other.id}, who has another submission; if ${shown} is a download, name it on the command line`,
      );
    }
    if (free.length === 0) return [folder];
    warn(
      `${shown} is treated as a download from a learning platform; if it is a student’s folder, put that student into a roster`,
    );
    return free.map((source) => ({ ...source, isFromPossibleDownload: true }));
  });
}

function hasOtherWork({ sources, isUnclear, earlier }: Owner): boolean {
  if (sources.length > 0 || isUnclear) return true;
  return earlier !== undefined && earlier.digest !== '' && !earlier.isFromPossibleDownload;
}

function placeOf({ uploads }: FoundSubmission): string {
  return resolve(uploads[0]?.path ?? '');
}
