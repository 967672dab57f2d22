import { existsSync, lstatSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as z from 'zod';
import { LabsError } from '../../base/errors.ts';
import { ProgramFailed } from '../../base/sandbox/run-program.ts';
import type { Sandbox } from '../../base/sandbox/sandbox.ts';
import { askScript } from '../../base/sandbox/sandboxed-script.ts';
import { commitSchema, testFilesSchema } from '../record/journal-record.ts';
import type { Upload } from './read-upload.ts';
import { BYTES_MAX, digestOf, FILES_MAX, type SubmissionFiles } from './submission-files.ts';
import { type Download, type Unpacked, UPLOAD_BYTES_MAX } from './unpack-download.ts';

/** A worktree may belong to a shared clone, which may borrow from another. */
const REPOSITORIES_MAX = 4;

/** Relative paths, each with a text. */
const byPath = z.array(z.tuple([z.string().refine(staysInside), z.string()]));
const unpackedSchema = z.union([z.object({ problems: byPath }), z.object({ tops: z.array(z.string()) })]);

const answerSchema = z.object({
  /** Their contents are in Base64, and they are in the order of the paths. */
  files: byPath.max(FILES_MAX),
  leftOut: z.array(z.string()),
  isArranged: z.boolean().optional(),
  absentCode: z.array(z.string()).optional(),
  outsideModules: z.array(z.tuple([z.string(), z.string()])).optional(),
  handouts: z.array(z.string()).optional(),
  testFiles: testFilesSchema.optional(),
  commit: commitSchema.optional().catch({ hash: '' }),
  absentRepositories: z.array(z.string()),
});

export type ReadAnswer = z.input<typeof answerSchema>;

/**
 * Reads what a student handed in, and unpacks it, where nothing else of this machine is in reach.
 *
 * @param repositories those in which a worktree or a shared clone has its commits. The reader finds them, and is started again.
 * @returns `isSelfContained` if nothing outside {@link pathsOf} has had a say, or could have had one.
 * @throws LabsError when it cannot be read, also when it keeps its reader busy for ever.
 */
export async function readInSandbox(
  upload: Upload,
  sandbox: Sandbox,
  repositories: readonly string[] = [],
): Promise<SubmissionFiles & { isSelfContained: boolean }> {
  const script = {
    name: 'sandboxed-reader.cjs',
    // The submission over the folder for temporary files: it may be in there.
    mounts: [
      { path: tmpdir(), as: 'empty' },
      ...[...pathsOf(upload), ...repositories].map((each) => ({ path: each, as: 'readable' }) as const),
    ],
    environment: { TMPDIR: tmpdir() },
    // Base64 takes a third more, and names come on top.
    answerBytes: 2 * BYTES_MAX,
  } as const;
  const hint = 'submit a folder or an archive of plain source files';
  const { files, absentRepositories, ...facts } = await askScript(sandbox, script, upload, answerSchema).catch(
    failedReader('unreadable-submission', 'the submission cannot be read', hint),
  );
  const more = absentRepositories.filter((folder) => !repositories.includes(folder) && isRepository(folder));
  if (more.length > 0 && repositories.length + more.length <= REPOSITORIES_MAX)
    return readInSandbox(upload, sandbox, [...repositories, ...more]);
  const contents = new Map(files.map(([name, base64]) => [name, Buffer.from(base64, 'base64')]));
  const isSelfContained = sandbox.hasBubblewrap && repositories.length + absentRepositories.length === 0;
  return { files: contents, digest: digestOf(contents), ...facts, isSelfContained };
}

/** The files and folders that the reader sees of an upload. */
export function pathsOf({ path, clone }: Upload): string[] {
  // A link in the place of `.git` could lead anywhere.
  const git = clone === undefined ? [] : [join(clone, '.git')].filter((each) => !lstatSync(each).isSymbolicLink());
  return [path, ...git];
}

/** A student may have chosen the path, so it must lead to a folder of Git, and through no link. */
function isRepository(folder: string): boolean {
  return ['HEAD', 'objects', 'refs'].every((name) => existsSync(join(folder, name))) && realpathSync(folder) === folder;
}

/** Runs `unpackDownload` in the sandbox. @throws LabsError when the zip cannot be unpacked. */
export async function unpackInSandbox(download: Download, sandbox: Sandbox): Promise<Unpacked> {
  const script = {
    name: 'sandboxed-reader.cjs',
    mounts: [
      { path: download.path, as: 'readable' },
      { path: download.into, as: 'writable' },
    ],
    answerBytes: BYTES_MAX,
    limits: { dataMb: 1_024, cpuS: 600, fileBytes: 2 * UPLOAD_BYTES_MAX, openFiles: 1_024 },
    realMs: 3_600_000,
  } as const;
  return askScript(sandbox, script, download, unpackedSchema).catch(
    failedReader('bad-download', `${download.path} cannot be unpacked`, 'unpack it yourself, and name the folder'),
  );
}

/** Turns the failure of the reading program into the user's error. */
function failedReader(code: string, what: string, hint: string): (cause: unknown) => never {
  return (cause) => {
    if (!(cause instanceof ProgramFailed)) throw cause;
    throw new LabsError(code, `${what}: the program that reads it ${cause.message}`, { hint, cause });
  };
}

export function staysInside(path: string): boolean {
  const names = path.split('/');
  return !path.includes('\0') && names.every((name) => name !== '' && name !== '.' && name !== '..');
}
