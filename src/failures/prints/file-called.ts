import { resolve } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { shownLine } from '../../base/shown-text.ts';

/**
 * The file that a user means by a path, or by the end of one.
 *
 * @param all names in the submission.
 * @throws LabsError unless there is exactly one.
 */
export function fileCalled(name: string, all: readonly string[]): string {
  const endsWith = (path: string, end: string) =>
    `/${path.replaceAll('\\', '/')}`.endsWith(`/${end.replaceAll('\\', '/')}`);
  const here = all.filter((file) => endsWith(resolve(name), file));
  const files = here.length === 1 ? here : all.filter((file) => endsWith(file, name) || endsWith(name, file));
  const [file] = files;
  if (file !== undefined && files.length === 1) return file;
  if (all.includes(name)) return name;
  const message = file === undefined ? `this lab has no file '${name}'` : `several files are called '${name}'`;
  const hint = `name one of ${shownLine((file === undefined ? all : files).join(', '), 400)}`;
  throw new LabsError('bad-option', message, { hint });
}
