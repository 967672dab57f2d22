import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { type Files, writeFiles } from './hand-ins.ts';

/** Runs Git without the settings of this machine. */
export function git(folder: string, words: readonly string[], date = '2026-10-01T12:00:00Z'): string {
  const env = {
    PATH: process.env.PATH,
    GIT_CONFIG_NOSYSTEM: '1',
    GIT_AUTHOR_DATE: date,
    GIT_COMMITTER_DATE: date,
  };
  const settings = ['user.name=test', 'user.email=test@example.com', 'init.defaultBranch=main'];
  return execFileSync('git', [...settings.flatMap((each) => ['-c', each]), ...words], {
    cwd: folder,
    env,
    stdio: 'pipe',
  })
    .toString()
    .trim();
}

/** Commits files to a repository, which is made if need be. Returns the hash. */
export function commit(folder: string, files: Files, date?: string): string {
  git(writeFiles(folder, files), ['init']);
  git(folder, ['add', '.']);
  git(folder, ['commit', '-m', 'work'], date);
  return git(folder, ['rev-parse', 'HEAD']);
}

/** All files below a folder, with those of Git. */
export function filesIn(folder: string): Files {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) =>
    statSync(join(folder, path)).isFile(),
  );
  return Object.fromEntries(paths.map((path) => [path, readFileSync(join(folder, path))]));
}
