import { join, relative, sep } from 'node:path';
import { shellWord } from '../../../base/shell-word.ts';
import { isInCi } from '../../../plan/allows-cache.ts';
import { git } from '../../git.ts';
import { type Base, findCommit } from './read-base.ts';

/**
 * The commands after which replay lines work in another clone, beginning at its top. CI may have tested a merge commit that no
 * branch has. None of the commands overwrites an uncommitted edit.
 *
 * @param ruleFiles the files of the checkout in place of which the base's versions were used.
 */
export function replaySetup({ repository, commit }: Base, ruleFiles: readonly string[]): string[] {
  const head = findCommit(repository, 'HEAD');
  if (head === undefined) return [];
  const wordOf = (path: string) => shellWord(`./${relative(repository, path).replaceAll(sep, '/')}`);
  const committed = git(repository, ['diff-tree', '-r', '-z', '--name-only', head, commit]).split('\0');
  const files = committed
    .map((name) => join(repository, name))
    .filter((path) => ruleFiles.includes(path))
    .map(wordOf);
  const isElsewhere = isInCi() || git(repository, ['rev-parse', '--abbrev-ref', 'HEAD']) === 'HEAD';
  const needed = files.length === 0 ? head : `${head} ${commit}`;
  const commands = [
    isElsewhere ? `git fetch origin ${needed} && git switch --detach ${head}` : [],
    files.length > 0 ? `git diff-tree --binary HEAD ${commit} -- ${files.join(' ')} | git apply` : [],
  ].flat();
  return commands.length === 0 || process.cwd() === repository
    ? commands
    : [...commands, `cd ${wordOf(process.cwd())}`];
}
