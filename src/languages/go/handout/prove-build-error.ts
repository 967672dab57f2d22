import { readFileSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import { type ErrorPlace, isLabsError, LabsError } from '../../../base/errors.ts';
import { listNames } from '../../../base/first-names.ts';
import { shownPath } from '../../../base/paths.ts';
import { headOf } from './compiled-files.ts';
import { type Files, type LaidOver, starterOf } from './lay-over.ts';

/** Builds the same program in another copy of the handout. @throws LabsError as the first build does. */
export type Rebuild = (top: string) => Promise<unknown>;

/** Something that we have done to a student's code, and the files that undo it. */
interface Doubt {
  files: Files;
  /** The end of the sentence "the code compiles only …". */
  words(names: string): string;
}

/** Codes of the errors that cost points, and that the handout may have caused. */
const DOUBTFUL = ['build-error', 'build-limit', 'bad-go-mod', 'other-module-name'];
/** Each try is a build. */
const SINGLE_FILES_MAX = 4;

/** The words of Go's parser and compiler for errors that no other file can cause or mend. */
const ON_ITS_OWN =
  /^(syntax error|expected .*, found|missing ',' |illegal |invalid character|missing return|(string|rune|raw string) literal|(string|comment) not terminated|newline in )|\b(imported|declared) (as \w+ )?(and|but) not used/;
/** Either of two declarations may be the one to change. */
const OF_CLASH = /redeclared|already declared|other declaration|previous declaration/;

/**
 * Decides whether the error of a build is the student's. It is not if the code compiles without the hidden tests, or with a file
 * that we have left out. An error in the staff's files is the student's only if those files compile with the handout's own code.
 *
 * @returns an error that costs points if it is proved, and else one that gives no verdict.
 */
export async function proveBuildError(error: LabsError, copy: LaidOver, rebuild: Rebuild): Promise<LabsError> {
  if (!DOUBTFUL.includes(error.code)) return error;
  const ownPlaces = error.places.filter((place) => copy.own.includes(pathOf(place, copy)));
  if (ownPlaces.some(standsOnItsOwn)) return error;
  let shown = error;
  for (const doubts of error.code === 'build-error' ? triesFor(error, copy) : []) {
    const others = new Map(doubts.flatMap(({ files }) => [...files]));
    const top = copy.topWith(others);
    const left = await errorOf(rebuild, top);
    if (left === undefined) {
      const conditions = doubts.map(({ files, words }) => words(listNames([...files.keys()])));
      return unproved(`the code compiles only ${conditions.join(', and ')}`, error);
    }
    const isApart = (place: ErrorPlace) => !others.has(pathOf(place, { top })) && !OF_CLASH.test(place.text ?? '');
    const isMended = ({ text }: ErrorPlace) => !left.places.some((place) => place.text === text);
    // The student needs to see the errors that no file would have mended.
    if (left.code === error.code && left.places.length > 0 && left.places.every(isApart) && shown.places.some(isMended))
      shown = movedError(left, top, copy.top);
  }
  if (ownPlaces.some(({ text = '' }) => !OF_CLASH.test(text))) return shown;
  if ((await errorOf(rebuild, starterOf(copy.handout).top)) === undefined) return shown;
  const [first] = error.places.map((place) => pathOf(place, copy)).filter((path) => !copy.own.includes(path));
  return unproved(`${first ?? 'the handout'} compiles neither with this code nor with the handout’s own`, error);
}

/** Tells whether an error would stay, whatever the other files of its package said. */
export function standsOnItsOwn({ text = '' }: ErrorPlace): boolean {
  return ON_ITS_OWN.test(text);
}

/** The path of an error's file from the top of a copy. */
export function pathOf({ file }: ErrorPlace, { top }: Pick<LaidOver, 'top'>): string {
  return relative(top, file).replaceAll(sep, '/');
}

/** Single files beside the errors come first, so that a message can name the one that matters. */
function triesFor({ places }: LabsError, copy: LaidOver): Doubt[][] {
  const all: Doubt[] = [
    { files: withoutHiddenTests(copy), words: (names: string) => `without the hidden tests in ${names}` },
    { files: copy.ignored(), words: (names: string) => `with the submitted ${names}, which labs does not take` },
    { files: copy.lacking(), words: (names: string) => `with the handout’s ${names}, which the submission lacks` },
  ].filter(({ files }) => files.size > 0);
  const folders = new Set(places.map((place) => posix.dirname(pathOf(place, copy))));
  const singles = all
    .filter(({ files }) => files.size > 1)
    .flatMap(({ files, words }) => [...files].map((file) => ({ file, words })))
    .filter(({ file: [path] }) => folders.has(posix.dirname(path)))
    .slice(0, SINGLE_FILES_MAX)
    .map(({ file, words }): Doubt => ({ files: new Map([file]), words }));
  return [...[...singles, ...all].map((doubt) => [doubt]), ...(all.length > 1 ? [all] : [])];
}

/** Each hidden file keeps its package clause, since Go builds no tests for a package without such a file. */
function withoutHiddenTests({ handout: { folder, hiddenFiles = [] } }: LaidOver): Files {
  return new Map(
    hiddenFiles.map((path) => {
      const text = readFileSync(join(folder, path), 'utf8');
      const head = headOf(text);
      const [clause = ''] = /^package\s+\S+/.exec(text.slice(head.length)) ?? [];
      return [path, Buffer.from(`${head}${clause}\n`)];
    }),
  );
}

/** Undefined if the copy compiles. */
async function errorOf(rebuild: Rebuild, top: string): Promise<LabsError | undefined> {
  try {
    await rebuild(top);
    return undefined;
  } catch (error) {
    if (isLabsError(error, ...DOUBTFUL, 'not-simulated')) return error;
    throw error;
  }
}

/** The error of one copy, as that of another. */
function movedError({ code, message, hint, places }: LabsError, from: string, to: string): LabsError {
  const text = message.replaceAll(shownPath(from), () => shownPath(to)).replaceAll(from, () => to);
  return new LabsError(code, text, {
    hint,
    places: places.map((place) => ({ ...place, file: join(to, relative(from, place.file)) })),
  });
}

function unproved(reason: string, { message, places }: LabsError): LabsError {
  const details = message.replace(/^.*\n+/, '');
  return new LabsError('unproved-build-error', `${reason}\n\n${details}`, {
    hint: 'this needs review by the staff, because it may not be the student’s mistake',
    places,
  });
}
