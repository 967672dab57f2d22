import { chmodSync, cpSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { extractSync } from 'tar';
import { filesBelow } from '../src/base/files-below.ts';
import { packagePath } from '../src/base/package-path.ts';
import { remembered } from '../src/base/remembered.ts';
import { folderWith } from './cli/labs.ts';

/** Each release has a folder in here, which is named after its commit and never changes. */
export const OLD_DATA = packagePath('tests', 'fixtures', 'old-data');

/** A fresh copy of what a release wrote. */
export function oldData(commit: string): string {
  const folder = folderWith({});
  const archive = join(OLD_DATA, commit, 'files.tar.gz');
  extractSync({ file: archive, cwd: folder });
  cpSync(join(OLD_DATA, commit), folder, { recursive: true, filter: (path) => path !== archive });
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) chmodSync(join(folder, name), 0o755);
  return folder;
}

/** Finds paths such as `fcf94cb7/own-tests`, in one copy of each release's data. */
export function oldFolders(): (path: string) => string {
  const copyOf = remembered(oldData);
  return (path) => {
    const [commit = '', ...rest] = path.split('/');
    return join(copyOf(commit), ...rest);
  };
}

/** The lines of all lists of tokens in a copy of a release's data. */
export function storedTokens(copy: string): { folder: string; token: string; options: string[] }[] {
  const lists = filesBelow(copy).filter((path) => posix.basename(path) === 'tokens.txt');
  return lists.flatMap((path) =>
    (readFileSync(join(copy, path), 'utf8').match(/^[^#\n].*/gm) ?? []).map((line) => {
      const [token = '', , , options = ''] = line.split('\t');
      return { folder: join(copy, posix.dirname(path)), token, options: options.match(/\S+/g) ?? [] };
    }),
  );
}
