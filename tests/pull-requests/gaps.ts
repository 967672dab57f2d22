import { createHash } from 'node:crypto';
import { mkdirSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { folderWith } from '../cli/labs.ts';
import { plannedChange } from './planned-change.ts';
import { commit, git, requiring } from './repository.ts';

export const HASH = createHash('sha256').update('base').digest('hex');
export const POINTER = `version https://git-lfs.github.com/spec/v1\noid sha256:${HASH}\nsize 4\n`;

export const config = (more = {}) => requiring(['2A/initial-election'], more);
export const CODE = { 'raft.ts': '' };

export function linked(cwd, name, target) {
  mkdirSync(dirname(join(cwd, name)), { recursive: true });
  symlinkSync(target, join(cwd, name));
  return cwd;
}

/** The base has these files, and a submodule that nobody can fetch, or a link to nothing. The change adds code and a config. */
export function judgedWith(files, { submodule = '', link = '', changes = { ...CODE, ...config() } } = {}) {
  const cwd = folderWith(files);
  commit(link ? linked(cwd, link, submodule || '/absent/result') : cwd);
  if (submodule) git(cwd, 'update-index', '--add', '--cacheinfo', `160000,${'1'.repeat(40)},${submodule}`);
  git(cwd, 'commit', '--amend', '--no-edit');
  return plannedChange(cwd, changes);
}
