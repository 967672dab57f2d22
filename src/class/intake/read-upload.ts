import { mkdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { firstNames } from '../../base/first-names.ts';
import type { Sign } from '../../submission/submission.ts';
import { archiveEnding } from './archive/extract-archive.ts';
import { arrangeGo } from './arrange-go.ts';
import { withoutCanvasNumbers } from './canvas-numbers.ts';
import { codeFolderIn } from './code-folder.ts';
import { glomersFolderIn } from './glomers-folder.ts';
import { studentsAmong } from './platform-name.ts';
import { SOURCE_KINDS, unusable } from './source-kinds.ts';
import { inOrder, readSubmission, type SubmissionFiles, TOLD_MAX } from './submission-files.ts';

/** Archives in archives are opened up to this depth. */
export const NESTED_MAX = 3;

/** Files that hold no code, and lead to none. */
const PROSE = /(\.(md|txt|pdf|tex|docx?|odt|png|jpe?g)|(^|\/)(README|\.[^/]*))$/i;
/** A file in a package by which a hand-out in Go is known. */
const IN_HAND_OUT = /^(src\/)?(raft1?|mr)\//;

export interface Upload {
  /** A folder or an archive. */
  path: string;
  /** Files by which a folder with code is known. */
  signs: readonly Sign[];
  /** True for a folder of uploads to Canvas, which numbers files that are handed in again. */
  hasCanvasNumbers?: boolean;
}

/**
 * Reads what a student handed in, and finds the code in it: in a folder beside a report, or in an archive in a folder.
 *
 * @param scratch a folder that does not exist yet, for what has to be unpacked.
 * @throws LabsError when it cannot be read, or it is unclear which code counts.
 */
export async function readUpload(upload: Upload, scratch: string): Promise<SubmissionFiles> {
  const found = await findCode(upload, scratch, 0);
  const names = [...found.files.keys()];
  if ((glomersFolderIn(found.files) ?? codeFolderIn(names, upload.signs)) !== undefined) return found;
  // A report without code earns nothing. Anything else may be work in a form that we do not understand.
  const others =
    found.leftOut.length > 0
      ? found.leftOut
      : told(names.filter((name) => !PROSE.test(name) || /\.(go|ts)\./.test(name)));
  if (others.length === 0 && names.length > 0) return found;
  throw new LabsError(
    'no-code',
    others.length === 0 ? 'the submission is empty' : `no lab module was found, only ${others.join(', ')}`,
  );
}

async function findCode(
  { path, signs, hasCanvasNumbers }: Upload,
  scratch: string,
  depth: number,
): Promise<SubmissionFiles> {
  const stats = statSync(path);
  const kind = SOURCE_KINDS.find((candidate) => candidate.fits(path, stats));
  if (kind === undefined) throw new LabsError('no-submission', `${path} is neither a folder nor an archive`);
  mkdirSync(scratch, { recursive: true });
  const { folder, leftOut: notUnpacked } = await kind.open(path, join(scratch, 'unpacked'));
  const read = readSubmission(folder);
  const all = hasCanvasNumbers ? { ...read, ...inOrder(withoutCanvasNumbers(read.files)) } : read;
  const leftOut = [...notUnpacked, ...all.leftOut];
  const tops = new Set([...all.files.keys()].map((name) => name.split('/')[0] ?? ''));
  if (studentsAmong([...tops]) > 1 && !signs.some(([file]) => all.files.has(file))) {
    throw new LabsError(
      'nested-download',
      'the submission looks like a learning platform’s class download; if so, pass it to `labs grade`',
    );
  }
  const ofGlomers = glomersFolderIn(all.files);
  if (ofGlomers !== undefined) return partOf(all, ofGlomers, leftOut);
  const root = codeFolderIn(all.files.keys(), signs);
  const part = root === undefined ? undefined : partOf(all, root, leftOut);
  const hasLayout = [...(part?.files.keys() ?? [])].some(
    (name) => IN_HAND_OUT.test(name) || /\.[cm]?[jt]s$/.test(name),
  );
  const arranged = hasLayout ? undefined : arrangeGo(all.files);
  if (part !== undefined && arranged === undefined) return part;

  const archives = [...all.files].filter(([name]) => archiveEnding(name) !== undefined);
  const opened = new Map<string, SubmissionFiles>();
  for (const [place, [name, content]] of archives.entries()) {
    if (depth === NESTED_MAX) {
      leftOut.push(`${name} (archives within archives are opened only ${NESTED_MAX} deep)`);
      continue;
    }
    const inner = join(scratch, String(place));
    mkdirSync(inner);
    const copy = join(inner, `archive${archiveEnding(name)}`);
    writeFileSync(copy, content);
    try {
      const files = await findCode({ path: copy, signs }, join(inner, 'files'), depth + 1);
      if ((glomersFolderIn(files.files) ?? codeFolderIn(files.files.keys(), signs)) !== undefined)
        opened.set(name, files);
      else leftOut.push(`${name} (contains no lab module)`, ...files.leftOut);
    } catch (error) {
      if (!(error instanceof LabsError)) throw error;
      // It may hold the work that counts.
      throw new LabsError(error.code, error.message.replaceAll(copy, name));
    }
  }
  if (new Set([...opened.values()].map(({ digest }) => digest)).size > 1) {
    throw new LabsError(
      'several-archives',
      `several archives have code, and it is unclear which one to grade: ${[...opened.keys()].join(', ')}`,
    );
  }
  const [found] = opened.values();
  if (found === undefined && arranged !== undefined)
    return { ...inOrder(arranged), leftOut: told(leftOut), isArranged: true };
  const others = [...all.files.keys()].filter((name) => !opened.has(name));
  return { ...(found ?? all), leftOut: told([...(found?.leftOut ?? []), ...leftOut, ...others.flatMap(explained)]) };
}

/** The files of one folder. Code and archives that lie elsewhere are named. */
function partOf({ files }: SubmissionFiles, root: string, leftOut: readonly string[]): SubmissionFiles {
  const prefix = root === '' ? '' : `${root}/`;
  const inside = [...files].filter(([name]) => name.startsWith(prefix));
  const outside = [...files.keys()].filter((name) => !name.startsWith(prefix));
  const code = outside.filter((name) => archiveEnding(name) !== undefined || unusable(name) !== undefined);
  return {
    ...inOrder(new Map(inside.map(([name, content]) => [name.slice(prefix.length), content]))),
    leftOut: told([...leftOut, ...code.map((name) => `${name} (not in ${root}, which has the modules)`)]),
  };
}

function explained(name: string): string[] {
  const reason = unusable(name);
  return reason === undefined ? [] : [`${name} (${reason})`];
}

function told(leftOut: readonly string[]): string[] {
  return firstNames(leftOut, TOLD_MAX);
}
