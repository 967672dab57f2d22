import { mkdirSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { firstNames } from '../../base/first-names.ts';
import { handoutsFor } from '../../runner/submission/code-folders.ts';
import { LAB_ENTRIES } from '../../runner/submission/lab-entries.ts';
import type { Sign } from '../../runner/submission/submission.ts';
import { absentCodeIn, listsSubmodules, neededAbove, PROSE } from './absent-code.ts';
import { OverLimit, TooLarge } from './archive/archive-entry.ts';
import { archiveEnding } from './archive/extract-archive.ts';
import { codeRootIn, workspaceIn } from './code-root.ts';
import { findCommit, type Opened } from './find-commit.ts';
import type { Grading } from './git/code-paths.ts';
import { openUpload, unusable } from './open-upload.ts';
import { outsideModulesIn } from './outside-modules.ts';
import { studentsAmong } from './platform-name.ts';
import { embedsFiles, findStudentFiles, type HandoutLayout, withoutLitter } from './student-files.ts';
import { inOrder, readSubmission, type SubmissionFiles, TOLD_MAX } from './submission-files.ts';

/** Archives in archives are opened up to this depth. */
export const NESTED_MAX = 3;

/** A file in a package by which a hand-out in Go is known. */
const IN_HAND_OUT = /^(src\/)?(raft1?|mr)\//;

export interface Upload extends Pick<Opened, 'clone' | 'isFromGitHub' | 'onAbsentRepository'> {
  /** A folder or an archive. */
  path: string;
  /** Files by which a folder with code is known. */
  signs: readonly Sign[];
  /** The graded labs, with those that they build on; absent: all. */
  labs?: readonly string[] | undefined;
  /** True for a folder of uploads to Canvas, which numbers files that are handed in again. */
  hasCanvasNumbers?: boolean;
  /** Present if the upload is laid over the staff's folder. */
  layout?: HandoutLayout | undefined;
}

/** Package → its folder in the hand-outs since 2025. Before, each folder was called like its package. */
const FOLDERS_SINCE_2025: ReadonlyMap<string, string> = new Map(
  LAB_ENTRIES.flatMap(({ go }) => go?.since2025?.folder ?? [])
    .concat('tester1', 'kvsrv1/rpc')
    .concat(['shardcfg', 'shardctrler', 'shardgrp', 'shardgrp/shardrpc'].map((name) => `shardkv1/${name}`))
    .map((folder) => [posix.basename(folder, '1'), folder]),
);

/** The number that Canvas adds to a file that is handed in again: `raft-1.ts`, `lab2.tar-1.gz`. */
const CANVAS_NUMBER = /-\d+(?=\.[^.]+$)/;
const SCRIPT = /\.[cm]?[jt]s$/;

const CODE = /\.(go|[cm]?[jt]s)$/;
const SETTINGS = /(^|\/)(go\.mod|go\.work|package\.json|grading\.config\.json)$/;
const OF_MAELSTROM = /jepsen-io\/maelstrom|\bin_reply_to\b/;
const OF_LABS = /labrpc"|^package mr\b|from ['"]labs\/|\bmake(Raft|Coordinator)\b/m;

/**
 * Reads what a student handed in, and finds the code in it: in a folder beside a report, or in an archive in a folder.
 *
 * @param scratch a folder that does not exist yet, for what has to be unpacked.
 * @throws LabsError when it cannot be read, or it is unclear which code counts.
 */
export async function readUpload(upload: Upload, scratch: string): Promise<SubmissionFiles> {
  const absent = new Set<string>();
  const found = await findCode(upload, scratch, { depth: 0, absent });
  const names = [...found.files.keys()];
  if (hasCode(found, upload)) return { ...found, ...(absent.size > 0 && { absentCode: told([...absent]) }) };
  const unread = [...new Set([...found.leftOut, ...told([...absent])])];
  // A report without code earns nothing. Anything else may be work in a form that we do not understand.
  const others =
    unread.length > 0 ? unread : told(names.filter((name) => !PROSE.test(name) || /\.(go|ts)\./.test(name)));
  if (others.length === 0 && names.length > 0) return found;
  const wanted = upload.layout?.studentFiles.filter((glob) => !glob.startsWith('!'));
  const lack = wanted ? `no file for ${told(wanted).join(', ')}` : 'no lab module';
  throw new LabsError(
    'no-code',
    others.length === 0 ? 'the submission is empty' : `${lack} was found, only ${others.join(', ')}`,
  );
}

function hasCode({ files }: SubmissionFiles, { signs, layout }: Pick<Upload, 'signs' | 'layout'>): boolean {
  if (layout !== undefined) return findStudentFiles(files, layout) !== undefined;
  return (glomersFolderIn(files) ?? codeRootIn(files, signs) ?? workspaceIn(files)) !== undefined;
}

/** @param absent collects the absent code of the upload and of its inner archives. */
async function findCode(
  { path, signs, labs, hasCanvasNumbers, layout, clone, isFromGitHub, onAbsentRepository }: Upload,
  scratch: string,
  { depth, absent }: { depth: number; absent: Set<string> },
): Promise<SubmissionFiles> {
  mkdirSync(scratch, { recursive: true });
  const { read, notUnpacked, opened: unpacked } = await readWithinLimits({ path, signs, layout }, scratch);
  const source = { ...unpacked, clone, isFromGitHub, onAbsentRepository };
  for (const each of read.absentCode ?? []) absent.add(each);
  const all = hasCanvasNumbers ? { ...read, ...inOrder(withoutCanvasNumbers(read.files)) } : read;
  const commitOf = (graded: SubmissionFiles['files'], grading?: Grading) =>
    findCommit(source, { all: all.files, graded, ...(grading && { grading }) });
  const leftOut = [...notUnpacked, ...all.leftOut];
  const tops = new Set([...all.files.keys()].map((name) => name.split('/')[0] ?? ''));
  if (studentsAmong([...tops]) > 1 && !signs.some(([file]) => all.files.has(file))) {
    throw new LabsError(
      'nested-download',
      'the submission looks like a learning platform’s class download; if so, pass it to `labs grade`',
    );
  }
  const handouts = handoutsFor([...all.files.keys()], labs);
  const several = handouts.length > 1 && { handouts: told(handouts) };
  const own = layout && findStudentFiles(all.files, layout);
  if (own !== undefined) {
    const unopened = [...all.files.keys()].filter((name) => archiveEnding(name) !== undefined);
    return {
      ...own,
      ...several,
      commit: commitOf(own.files, { signs, layout }),
      leftOut: told([...leftOut, ...unopened.map((name) => `${name} (an archive beside the code)`), ...own.leftOut]),
    };
  }
  const { root, arranged, isGlomers } = layout === undefined ? labsIn(all.files, signs) : {};
  const gradedIn = async (root: string): Promise<SubmissionFiles> => {
    const part = partOf(all, root, leftOut);
    for (const each of neededAbove(all.files, root)) absent.add(each);
    const outsideModules = await outsideModulesIn(all.files, { graded: part.files, signs, scratch });
    return {
      ...part,
      ...several,
      outsideModules,
      commit: commitOf(part.files, isGlomers ? undefined : { signs, labs }),
    };
  };
  if (root !== undefined && arranged === undefined) return gradedIn(root);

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
      const files = await findCode({ path: copy, signs, labs, layout }, join(inner, 'files'), {
        depth: depth + 1,
        absent,
      });
      if (hasCode(files, { signs, layout })) opened.set(name, files);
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
    return { ...inOrder(arranged), leftOut: told(leftOut), isArranged: true, commit: commitOf(all.files) };
  const workspace = found === undefined && layout === undefined ? workspaceIn(all.files) : undefined;
  if (workspace !== undefined) return gradedIn(workspace);
  const others = [...all.files.keys()].filter((name) => !opened.has(name));
  return {
    ...(found ?? all),
    // An archive that is committed to a clone has the time of the clone's commit.
    commit: commitOf(new Map(archives.filter(([name]) => opened.has(name)))) ?? found?.commit,
    leftOut: told([
      ...(found?.leftOut ?? []),
      ...leftOut,
      ...others.filter((name) => !(layout && name.endsWith('.go'))).flatMap(explained),
    ]),
  };
}

/** Reads the whole upload, or, if that is too large, only the files that a build or a test can read. */
async function readWithinLimits(
  upload: Upload,
  scratch: string,
): Promise<{ read: SubmissionFiles; notUnpacked: string[]; opened: Opened }> {
  let refusal: unknown;
  for (const [attempt, isWanted] of [undefined, ...withoutLitter(upload.layout)].entries()) {
    try {
      const isRead = isWanted && ((path: string) => isWanted(path) || listsSubmodules(path));
      const opened = await openUpload(upload.path, join(scratch, `unpacked-${attempt}`), isRead);
      const { folder, leftOut, links } = opened;
      const all = readSubmission(folder, isRead);
      const read = {
        ...all,
        ...(isWanted && inOrder(new Map([...all.files].filter(([path]) => isWanted(path))))),
        absentCode: absentCodeIn(all.files, [...links, ...(all.links ?? [])], [...all.files.keys(), ...leftOut]),
      };
      if (isWanted === undefined) return { read, opened, notUnpacked: leftOut };
      const mayHaveCode = hasCode(read, upload) || [...read.files.keys()].some((name) => archiveEnding(name));
      if (mayHaveCode && (upload.layout !== undefined || !embedsFiles(read.files)))
        return { read, opened, notUnpacked: leftOut };
    } catch (error) {
      if (!isTooLarge(error)) throw error;
      refusal ??= error;
    }
  }
  throw refusal;
}

function isTooLarge(error: unknown): boolean {
  if (!(error instanceof LabsError)) return false;
  return error.code === 'huge-submission' || error.cause instanceof OverLimit || error.cause instanceof TooLarge;
}

/** The folder with code for our own tests, and the Go files in their folders if they came without. */
function labsIn(
  files: ReadonlyMap<string, Buffer>,
  signs: readonly Sign[],
): { root?: string | undefined; arranged?: Map<string, Buffer> | undefined; isGlomers?: true } {
  const ofGlomers = glomersFolderIn(files);
  if (ofGlomers !== undefined) return { root: ofGlomers, isGlomers: true };
  const root = codeRootIn(files, signs);
  const prefix = root ? `${root}/` : '';
  const hasLayout = [...files.keys()].some(
    (name) =>
      root !== undefined &&
      name.startsWith(prefix) &&
      (IN_HAND_OUT.test(name.slice(prefix.length)) || SCRIPT.test(name)),
  );
  return { root, arranged: hasLayout ? undefined : arrangeGo(files) };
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

/**
 * Puts Go files that came without their folders where the hand-out has them, by their `package` lines. The imports give
 * the module's name. Undefined if the files are no lab, or a package is there twice.
 */
function arrangeGo(files: ReadonlyMap<string, Buffer>): Map<string, Buffer> | undefined {
  const sources = [...files].flatMap(([path, content]) => {
    const text = path.endsWith('.go') ? content.toString() : '';
    const name = /^\ufeff?package (\w+)/m.exec(text)?.[1];
    return name === undefined || name === 'main' ? [] : [{ path, content, text, name }];
  });
  const origins = new Map(sources.map(({ name, path }) => [name, posix.dirname(path)]));
  if (!origins.has('raft') && !origins.has('mr')) return undefined;
  if (sources.some(({ name, path }) => origins.get(name) !== posix.dirname(path))) return undefined;
  const all = sources.map(({ text }) => text).join('\n');
  const isNew = /\/(raftapi|tester1)"/.test(all);
  const arranged = new Map(
    sources.map(({ name, path, content }) => [
      `${(isNew && FOLDERS_SINCE_2025.get(name)) || name}/${posix.basename(path)}`,
      content,
    ]),
  );
  // Hand-outs until 2020 have no module, and import "../labrpc".
  if (all.includes('"../labrpc"')) return arranged;
  const module = /"([\w./-]+)\/(?:labrpc|labgob|raftapi)"/.exec(all)?.[1] ?? '6.824';
  const own = [...files].find(([path]) => posix.basename(path) === 'go.mod')?.[1];
  // The code was written for the course's skeleton, and a later language would change what its loops and `rand.Seed` do.
  return arranged.set('go.mod', own ?? Buffer.from(`module ${module}\n\ngo ${isNew ? '1.22' : '1.21'}\n`));
}

/**
 * The uploads of a student without the numbers that Canvas has added to their names. A number that an import mentions
 * is the student's own.
 *
 * @throws LabsError when a source file is there in two versions.
 */
function withoutCanvasNumbers(files: ReadonlyMap<string, Buffer>): Map<string, Buffer> {
  const scripts = [...files].filter(([name]) => SCRIPT.test(name)).map(([, content]) => content);
  const isImported = (name: string) =>
    [...`.'"`].some((end) => scripts.some((script) => script.includes(`./${name.replace(/\.[^.]+$/, '')}${end}`)));
  const renamed = new Map<string, Buffer>();
  for (const [name, content] of files) {
    const plain =
      name.includes('/') || !CANVAS_NUMBER.test(name) || isImported(name) ? name : name.replace(CANVAS_NUMBER, '');
    const isTaken = plain !== name && (files.has(plain) || renamed.has(plain));
    if (isTaken && (SCRIPT.test(name) || name.endsWith('.go'))) {
      throw new LabsError(
        'several-versions',
        `${plain} was submitted twice, once as ${name}, and it is unclear which one to grade`,
      );
    }
    renamed.set(isTaken ? name : plain, content);
  }
  return renamed;
}

/**
 * The folder around all code of a solution of Gossip Glomers, which may have a module for each challenge: relative, `''`
 * for the whole. Undefined for any other submission, also for one that has a lab beside such programs.
 */
function glomersFolderIn(files: ReadonlyMap<string, Buffer>): string | undefined {
  const texts = [...files].flatMap(([path, content]) => (CODE.test(path) ? [content.toString()] : []));
  if (texts.some((text) => OF_LABS.test(text)) || !texts.some((text) => OF_MAELSTROM.test(text))) return undefined;
  const paths = [...files.keys()].filter((path) => CODE.test(path) || SETTINGS.test(path));
  const names = paths[0]?.split('/').slice(0, -1) ?? [];
  while (names.length > 0 && !paths.every((path) => path.startsWith(`${names.join('/')}/`))) names.pop();
  return names.join('/');
}
