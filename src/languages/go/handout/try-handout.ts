import { existsSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { type ErrorPlace, LabsError } from '../../../base/errors.ts';
import { matchesGlobs, nameFitting } from '../../../base/globs.ts';
import { shownPath } from '../../../base/paths.ts';
import { readSource } from '../../../runner/submission/glomers/find-programs.ts';
import type { LoadOptions, Places } from '../../../runner/submission/submission.ts';
import type { LabEntry } from '../../../testkit/lab-test/lab-entry.ts';
import { goList } from '../build/go-test/go-list.ts';
import { rootOf } from '../build/go-test/go-package.ts';
import { isIn } from '../build/module-file.ts';
import { findToolchain } from '../build/toolchain.ts';
import { moduleName } from '../glomers/go-module.ts';
import { type LaidOver, starterOf } from './lay-over.ts';
import { buildOriginals } from './originals-bundle.ts';
import { pathOf, standsOnItsOwn } from './prove-build-error.ts';

/**
 * Builds the tests of a package with the handout's own code, before any student's.
 *
 * @returns the first error if that code is merely incomplete, and undefined if there is nothing to say.
 * @throws LabsError if the staff's files have an error that no student's code could mend.
 */
export async function tryHandout(
  handout: NonNullable<Places['handout']>,
  entry: LabEntry,
  options: LoadOptions,
): Promise<string | undefined> {
  const copy = starterOf(handout);
  try {
    await buildOriginals(copy, entry, { ...options, provesErrors: false });
    return undefined;
  } catch (error) {
    if (!(error instanceof LabsError)) throw error;
    const isStudents = (path: string) => matchesGlobs(handout.studentFiles ?? [], path);
    const [reason, hint] = staffFault(error, copy, isStudents) ?? [];
    const shown = (text: string) => text.replaceAll(`${copy.top}/`, '').replaceAll(`${shownPath(copy.top)}/`, '');
    if (reason !== undefined && hint !== undefined) {
      const message = `the tests in ${entry.goPackage} of the handout cannot be built, whatever students write:\n${reason}`;
      throw new LabsError('bad-handout', shown(message), { hint: `${hint}; no student has been graded` });
    }
    // Any other trouble is that of this machine, and every submission will report it.
    if (error.code !== 'build-error') return undefined;
    return shown(error.places.slice(0, 1).map(lineOf).join('') || error.message);
  }
}

/** The error in words, and its remedy; undefined if a student's code may mend it. */
function staffFault(
  error: LabsError,
  copy: LaidOver,
  isStudents: (path: string) => boolean,
): [reason: string, hint: string] | undefined {
  const { message, places, cause } = error;
  const { code } = error.code === 'not-simulated' && cause instanceof LabsError ? cause : error;
  if (['bad-go-mod', 'missing-module', 'other-module-name'].includes(code)) {
    if (copy.own.some((path) => posix.basename(path) === 'go.mod')) return undefined;
    return [message, 'make `go mod tidy` and `go mod download` work in the handout, and check the network and GOPROXY'];
  }
  if (code !== 'build-error') return undefined;
  const ofStaff = places.filter((place) => !isStudents(pathOf(place, copy)));
  const certain = ofStaff.filter(
    (place) => standsOnItsOwn(place) || isOfLibrary(place) || isApart(place, copy, isStudents),
  );
  if (certain.length === 0) return undefined;
  return [certain.map(lineOf).join('\n'), 'correct these errors until `go vet` accepts the handout'];
}

/** True for a name that a package of Go's library does not have. */
function isOfLibrary({ file, text = '' }: ErrorPlace): boolean {
  const [, name] = /^undefined: (\w+)\.\w+/.exec(text) ?? [];
  const [, path] = (name && new RegExp(`^(?:import)?\\s*"((?:\\w+/)*${name})"`, 'm').exec(readSource(file))) || [];
  return path !== undefined && existsSync(join(findToolchain().root, 'src', path));
}

/** True for an error in another module, or in a package that neither has files of the students nor imports any. */
function isApart(place: ErrorPlace, copy: LaidOver, isStudents: (path: string) => boolean): boolean {
  if (pathOf(place, copy).startsWith('../')) return true;
  const folder = dirname(place.file);
  const root = rootOf(folder);
  const listed = goList(root, ['-test', '-deps', folder]).filter(({ Standard }) => !Standard);
  const own = moduleName(root);
  return listed.every(({ Dir, ImportPath = '', GoFiles = [] }) => {
    // A package that is missing may be one that students add.
    if (Dir === undefined) return own !== undefined && !isIn(own, ImportPath);
    const names = [...GoFiles, ...(copy.handout.studentFiles ?? []).map(nameFitting)];
    return !names.some((name) => isStudents(pathOf({ ...place, file: join(Dir, name) }, copy)));
  });
}

function lineOf({ file, line, text }: ErrorPlace): string {
  return `${shownPath(file)}:${line}: ${text ?? ''}`;
}
