import { mkdirSync } from 'node:fs';
import { LabsError } from '../../base/errors.ts';
import { git } from '../../base/git.ts';
import { realPath } from '../../base/paths.ts';
import { shellWord } from '../../base/shell-word.ts';
import { orNothing } from '../../runner/submission/or-nothing.ts';
import { type Tree, temporaryTree } from './tree.ts';
import { type Gap, usualRemote, writeCommit } from './write-commit.ts';

/** The commit into which a change is to be merged. */
export interface Base {
  commit: string;
  /** The top of the checkout. */
  repository: string;
  tree: Tree;
  gaps: readonly Gap[];
}

/**
 * Copies a commit's files out of the repository of the working directory. The repository is only read.
 *
 * @throws LabsError with the command that fetches the commit, if the clone lacks it.
 */
export function readBase(ref: string): Base {
  if (ref === '' || ref.startsWith('-')) {
    throw new LabsError('bad-option', `--base expects a branch or a commit, but got '${ref}'`, {
      hint: 'name the target of the pull request, as in --base origin/main',
    });
  }
  const repository = realPath(git('.', ['rev-parse', '--show-toplevel']));
  const commit = findCommit(repository, ref);
  if (commit === undefined)
    throw new LabsError('no-base', `the base '${ref}' is not a commit of this clone`, { hint: remedyFor(ref) });
  const tree = temporaryTree();
  const gaps = writeCommit(repository, commit, tree);
  mkdirSync(tree.workingFolder, { recursive: true });
  return { commit, repository, tree, gaps };
}

export function findCommit(repository: string, ref: string): string | undefined {
  return orNothing(() => git(repository, ['rev-parse', '--verify', `${ref}^{commit}`]));
}

function remedyFor(ref: string): string {
  if (git('.', ['remote']) === '') return 'name one of your commits or branches, which `git branch` lists';
  return `check the name, or fetch it: \`git fetch ${fetchArguments(ref).map(shellWord).join(' ')}\``;
}

/** The arguments of `git fetch` after which `ref` names a commit, even in a shallow clone of one branch. */
function fetchArguments(ref: string): string[] {
  const remotes = git('.', ['remote']).split('\n');
  const name = ref.replace(/[~^].*/, '').replace(/^refs\/remotes\//, '');
  const named = remotes.find((each) => name.startsWith(`${each}/`));
  const remote = named ?? usualRemote('.');
  const deepen = git('.', ['rev-parse', '--is-shallow-repository']) === 'true' ? ['--unshallow'] : [];
  const descendant = findCommit('.', name);
  if (descendant !== undefined) return [...deepen, remote, descendant];
  if (named !== undefined) return [remote, `${name.slice(named.length + 1)}:refs/remotes/${name}`];
  if (/^[\da-f]{40,}$/.test(name)) return [remote, name];
  // A server does not look up an abbreviated hash.
  if (/^[\da-f]{7,}$/.test(name)) return [...deepen, remote, `refs/heads/*:refs/remotes/${remote}/*`];
  return [remote, `${name}:${name}`];
}
