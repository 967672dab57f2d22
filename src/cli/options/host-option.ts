import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { type Command, Option } from 'commander';
import { LabsError } from '../../base/errors.ts';
import { realPath } from '../../base/paths.ts';
import type { HostOptions } from '../../round/plan/options.ts';

/** Adds `--host`. Code that a class has handed in runs in the sandbox unless somebody says otherwise. */
export function addHostOption(command: Command): Command {
  const description =
    '`process` builds and runs the code in a sandbox; `vm` does without one (default: `process` for code in a run folder)';
  return command
    .addOption(new Option('--host <name>', description).choices(['vm', 'process']))
    .hook('preAction', () => {
      const {
        host,
        bin,
        submission = bin ?? '.',
        with: others = [],
      } = command.opts<HostOptions & { bin?: string; submission?: string; with?: string[] }>();
      const folders = [submission, ...others.map((text) => text.replace(/^.*?=/s, ''))];
      if (host === undefined && folders.some(isInRunFolder))
        command.setOptionValueWithSource('host', 'process', 'implied');
    });
}

/** Tells whether a path lies among the submissions that `labs grade` has kept. */
function isInRunFolder(path: string): boolean {
  for (let at = realPath(resolve(path)); at !== dirname(at); at = dirname(at))
    if (basename(at) === 'code' && existsSync(join(dirname(at), 'run.json'))) return true;
  return false;
}

/**
 * For a command that has no sandbox.
 *
 * @param instead a command that has one.
 * @throws LabsError if the code lies in a run folder.
 */
export function requireOwnCode(folder: string, instead: string): void {
  if (!isInRunFolder(folder)) return;
  throw new LabsError('no-sandbox', 'this command has no sandbox, and the code is a submission in a run folder', {
    hint: `\`${instead}\` runs it in the sandbox; if you trust the code, copy it out of the run folder`,
  });
}
