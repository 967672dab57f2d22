// Compares what a handout would publish with what only the staff have. Names do not tell: any file may be a copy.

import { existsSync, readFileSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { shownPath } from '../../base/paths.ts';
import { readLabBugs } from '../../round/selfcheck/read-lab-bugs.ts';
import { folderFor, LANGUAGE_IDS } from '../../runner/submission/languages.ts';
import { orNothing } from '../../runner/submission/or-nothing.ts';
import type { Language } from '../../sdk/lab.ts';
import type { DeclaredLab } from '../../testkit/lab-test/user-scenario.ts';
import { readCodeFolder } from './read-code-folder.ts';
import { OF_MODULE, stubsOf } from './stubs-to-add.ts';

const CODE = /\.([cm]?[jt]s|go)$/;
/** Shorter lines, such as `return nil`, occur in any program. */
const LINE_CHARS_MIN = 12;
/** A file with this share of another's telling lines is an earlier or a later version of it. */
const SHARE_OF_COPY = 2 / 3;
const LINES_OF_COPY_MIN = 3;
/** A stub with this share of its solution's lines may be an earlier version of it. */
const SHARE_OF_VERSION = 0.9;

/** A file of the staff, with the stub that has its place. */
interface StaffFile {
  path: string;
  way: string;
  /** Absent for the hidden tests and the bugs. */
  language?: Language;
  text: string;
  stub?: string | undefined;
}

export interface Published {
  language: Language;
  /** By their paths from the folder of the stubs. */
  stubs: ReadonlyMap<string, Buffer>;
  /** The paths of `lab.ts`, its imports, the instructions and their pictures. */
  others: readonly string[];
}

/** What the staff keep outside the usual places in a lab's folder. */
export interface Elsewhere {
  /** The folders of solutions that the config names. */
  solutions: readonly string[];
  /** The files that only hidden tests import. */
  hidden: readonly string[];
}

/**
 * Returns the shared stubs: the code that students get as it is in the solution, at the same place.
 *
 * @throws LabsError if any other file gives away the solution, the hidden tests or the bugs.
 */
export function refuseGiveaways(
  lab: string,
  declared: DeclaredLab,
  { language, stubs, others }: Published,
  elsewhere?: Elsewhere,
): string[] {
  const all = staffFilesOf(lab, elsewhere);
  const [shared, secret] = [all.filter(isGiven), all.filter((file) => !isGiven(file))];
  const known = all.map(({ stub = '' }) => squeeze(stub)).join('\n');
  const secrets = secret.map(({ path, text }) => {
    const lines = linesOf(text);
    const telling = [...new Set(lines)].filter((line) => line.length >= LINE_CHARS_MIN && !known.includes(line));
    return { path, code: lines.join(''), telling };
  });
  const refuseCopy = (path: string, text: string, mayQuote: boolean): void => {
    const [code, whole] = [linesOf(text).join(''), squeeze(text)];
    const isSame = (other: string): boolean => code.length >= LINE_CHARS_MIN && other === code;
    if (shared.some((file) => isSame(linesOf(file.text).join('')))) return;
    const hasMostOf = (lines: readonly string[]): boolean =>
      lines.filter((line) => whole.includes(line)).length >= Math.max(LINES_OF_COPY_MIN, lines.length * SHARE_OF_COPY);
    const source = secrets.find((each) => isSame(each.code) || (!mayQuote && hasMostOf(each.telling)));
    if (source === undefined) return;
    throw new LabsError(
      'bad-lab',
      `${shownPath(path)} has the code of ${shownPath(source.path)}, which students must not get`,
      { hint: 'remove that copy; a file that students may have needs the same name in stubs as in solution' },
    );
  };
  const own = all.filter((file) => file.language === language);
  for (const [way, bytes] of stubs) {
    const path = join(stubsOf(lab, language), way);
    if (/^<{7} .*^>{7} /ms.test(bytes.toString()))
      throw new LabsError('bad-lab', `the stub ${shownPath(path)} has the markers of a merge conflict`, {
        hint: 'resolve the conflict first: one of its sides may be the solution',
      });
    refuseCopy(path, bytes.toString(), false);
  }
  // A model may well resemble the solution, and instructions may quote it.
  for (const path of others) refuseCopy(path, readFileSync(path, 'utf8'), true);
  refuseUnstubbed(folderFor(lab, language), declared, own);
  return own.filter((file) => isGiven(file) && !OF_MODULE.includes(file.way)).map(({ way }) => way);
}

/**
 * A stub whose bodies the lecturer has forgotten to delete looks like a shared one. It differs in that it makes a node, and
 * either `bugs.json` has students' mistakes for it, or no stub is left to complete. Bodies that are commented out count as forgotten.
 */
function refuseUnstubbed(folder: string, { nodes, clerk }: DeclaredLab, solution: readonly StaffFile[]): void {
  const code = solution.filter(({ way, stub }) => CODE.test(way) && stub !== undefined);
  const makers = [...Object.values(nodes), clerk ?? []].flat().map(({ make }) => make.toLowerCase());
  const makesNode = ({ text }: StaffFile): boolean =>
    text.matchAll(/\b(?:func|function|const)\s+([\w$]+)/g).some(([, name = '']) => makers.includes(name.toLowerCase()));
  const bugs = orNothing(() => readLabBugs(folder)) ?? [];
  const bugIn = ({ way }: StaffFile) =>
    bugs.find(({ patches }) => patches.some(({ file }) => posix.join(file) === way));
  const isInComments = (file: StaffFile): boolean => !isGiven({ ...file, stub: linesOf(file.stub ?? '').join('') });
  // The solution has changed since it was copied. A real stub is shorter, and lacks the lines in which students make mistakes.
  const isEarlierVersion = ({ way, text, stub = '' }: StaffFile): boolean => {
    const [lines, whole] = [linesOf(text), squeeze(stub)];
    const places = bugs.flatMap(({ patches }) => patches.filter(({ file }) => posix.join(file) === way));
    const hasAllPlaces = places.length > 0 && places.every(({ find }) => whole.includes(squeeze(find)));
    const hasMostLines = lines.filter((line) => whole.includes(line)).length >= lines.length * SHARE_OF_VERSION;
    return hasMostLines && (hasAllPlaces || linesOf(stub).length >= lines.length);
  };
  const isComplete = (file: StaffFile): boolean => isGiven(file) || isEarlierVersion(file);
  const file = code.find(
    (each) =>
      (isGiven(each) && isInComments(each)) ||
      (isComplete(each) && makesNode(each) && (code.every(isComplete) || bugIn(each))),
  );
  if (file === undefined) return;
  const bug = bugIn(file);
  throw new LabsError(
    'bad-lab',
    `the stub ${shownPath(join(folder, 'stubs', file.way))} has ${isGiven(file) ? 'all' : 'nearly all'} the code of ${shownPath(file.path)}`,
    {
      hint: `delete what students must write, also from comments${bug ? `; if they get this file finished, remove the bug '${bug.id}' and any other in it from bugs.json` : ''}`,
    },
  );
}

function staffFilesOf(
  lab: string,
  { solutions: named, hidden }: Elsewhere = { solutions: [], hidden: [] },
): StaffFile[] {
  const folders = new Map([
    ...named.map((folder) => [folder, existsSync(join(folder, 'go.mod')) ? 'go' : 'typescript'] as const),
    ...LANGUAGE_IDS.map((language) => [join(folderFor(lab, language), 'solution'), language] as const),
  ]);
  const solutions = [...folders].flatMap(([folder, language]) => {
    const stubs = readCodeFolder(stubsOf(lab, language)).files;
    const files = [...readCodeFolder(folder).files];
    // A solution that was written in a workspace has a copy of the lab's public files.
    const handedOut = files.flatMap(([way]) => (way.endsWith('/lab.ts') ? way.slice(0, -'lab.ts'.length) : []));
    const isOwn = (way: string): boolean =>
      stubs.has(way) || (CODE.test(way) && !handedOut.some((each) => way.startsWith(each)));
    return files
      .filter(([way]) => isOwn(way))
      .map(([way, bytes]) => ({
        path: join(folder, way),
        way,
        language,
        text: bytes.toString(),
        stub: stubs.get(way)?.toString(),
      }));
  });
  const others = ['hidden.ts', 'bugs.json', 'go/bugs.json', ...hidden].flatMap((way) => {
    const path = resolve(lab, way);
    const text = orNothing(() => readFileSync(path, 'utf8'));
    return text === undefined ? [] : { path, way, text };
  });
  return [...solutions, ...others];
}

/** True if the stub has all lines of the file in their order, even if only in comments. */
function isGiven({ text, stub }: StaffFile): boolean {
  if (stub === undefined) return false;
  const whole = squeeze(stub);
  let position = 0;
  return linesOf(text).every((line) => {
    const start = whole.indexOf(line, position);
    position = start + line.length;
    return start >= 0;
  });
}

/** The lines of code, without comments, formatting and Go's package clause. */
function linesOf(text: string): string[] {
  return text
    .replaceAll(/\/\*[\s\S]*?\*\/|\/\/.*|^package \w+/gm, '')
    .split('\n')
    .map(squeeze)
    .filter(Boolean);
}

/** Drops what a formatter changes, and the escapes of code that is quoted in JSON. */
function squeeze(text: string): string {
  return text.replaceAll(/\\[nrt]|[\s;,'"\\]/g, '');
}
