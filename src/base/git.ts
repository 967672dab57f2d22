import { spawnSync } from 'node:child_process';
import { LabsError } from './errors.ts';

/** The list of a large repository's files has to fit. */
const OUTPUT_BYTES_MAX = 500_000_000;

/**
 * Runs git in a folder, and returns its output without the last line end.
 *
 * @throws LabsError with git's own words.
 */
export function git(
  cwd: string,
  args: readonly string[],
  { variables, input = '' }: { variables?: NodeJS.ProcessEnv; input?: string | undefined } = {},
): string {
  const env = { ...process.env, ...variables };
  const ended = spawnSync('git', args, { cwd, env, input, encoding: 'utf8', maxBuffer: OUTPUT_BYTES_MAX });
  if (ended.status === 0) return ended.stdout.replace(/\n$/, '');
  throw new LabsError('git-failed', `git ${args[0]} has failed: ${ended.error?.message ?? ended.stderr.trim()}`, {
    hint: 'expected git on the PATH, and a folder in a git repository',
  });
}
