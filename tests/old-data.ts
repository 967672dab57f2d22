import { chmodSync, cpSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { extract } from 'tar';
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
  extract({ file: archive, cwd: folder, sync: true });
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

/** A line of a `tokens.txt`. */
export interface ReleasedRun {
  /** The path for {@link oldFolders}. That folder has the code as it was in the release. */
  folder: string;
  /** The arguments of `labs`. */
  command: string;
  edition: number;
  /** The version of Go that the digest needs; undefined for TypeScript. */
  go: string | undefined;
  result: { status: string; digest: string };
}

export function releasedRuns(): ReleasedRun[] {
  const lists = filesBelow(OLD_DATA).filter((path) => path.endsWith('/tokens.txt'));
  return lists.flatMap((path) =>
    (readFileSync(join(OLD_DATA, path), 'utf8').match(/^[^#\n].*/gm) ?? []).map((line) => {
      const [token = '', status = '', digest = '', options = ''] = line.split('\t');
      return {
        folder: posix.dirname(path),
        command: `replay ${token} ${options} --reporter json`,
        edition: Number(/@\d+v(\d+)/.exec(token)?.[1] ?? 3),
        go: /--go (\S+)/.exec(options)?.[1],
        result: { status, digest },
      };
    }),
  );
}
