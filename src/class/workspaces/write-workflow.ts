import { existsSync, lstatSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { makeFolder } from '../../base/make-folder.ts';
import { realPath, shownPath } from '../../base/paths.ts';
import { shellWord } from '../../base/shell-word.ts';
import { begunParts } from '../../round/plan/begun-parts.ts';
import { CONFIG_NAME } from '../../runner/config/config-name.ts';
import { packTool } from './pack-tool.ts';
import { workflowFor } from './workflow-for.ts';
import { TOOL } from './workspace-files.ts';

/**
 * Adds a workspace's workflow to a repository that already has code, with the copy of `labs` and the config that it needs. A file
 * that exists stays as it is.
 *
 * @returns a text that tells the user the next steps.
 */
export function writeWorkflow(folder: string, course: string | undefined): string {
  requireFolder(folder);
  const workflow = workflowFor(folder);
  refuseSecondConfig(folder, join(realPath(folder), workflow.top));
  const parts = begunParts({ cwd: realPath(folder), ...(course && { course }) });
  // A required test can only be dropped while it passes, so the gate starts small if nothing is begun.
  const config = { version: 1, course, ci: { parts: parts.length > 0 ? parts : ['raft/election'] } };
  const files = Object.entries({
    [workflow.name]: () => workflow.text,
    [TOOL]: packTool,
    [CONFIG_NAME]: () => `${JSON.stringify(config, null, 2)}\n`,
  }).map(([name, content]) => ({ path: shownPath(join(realPath(folder), name)), name, content }));
  for (const { path } of files) makeFolder(dirname(path), 'the workflow needs this folder');
  const added = files.filter(({ path }) => lstatSync(path, { throwIfNoEntry: false }) === undefined);
  for (const { path, content } of added) writeFileSync(path, content(), { flag: 'wx' });
  const names = added.map(({ name }) => name);
  const lines = files.map((file) => (added.includes(file) ? `Wrote ${file.path}` : `Kept the existing ${file.path}`));
  if (names.includes(workflow.name)) lines.push('', `The workflow’s status check is called ${workflow.check}.`);
  if (names.includes(workflow.name) && !names.includes(TOOL))
    lines.push(
      `If ${TOOL} is older than this labs, delete it and repeat this command: the workflow needs its installer.`,
    );
  if (names.includes(CONFIG_NAME))
    lines.push('', `The config requires ${config.ci.parts.join(', ')}. Keep only finished parts under "ci".`);
  // A handout's .gitignore may hide folders with a dot in their name.
  const add = `git ${folder === '.' ? '' : `-C ${shellWord(folder)} `}add --force ${names.join(' ')}`;
  if (names.length > 0) lines.push('', 'Commit the new files:', '', `  ${add}`);
  return `${lines.join('\n')}\n`;
}

function requireFolder(folder: string): void {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) {
    throw new LabsError('no-submission', `there is no folder ${folder}`, {
      hint: '--ci expects the folder with your code, as in `labs init . --ci`',
    });
  }
}

/** A new config would hide the repository's own. */
function refuseSecondConfig(folder: string, top: string): void {
  if (existsSync(join(folder, CONFIG_NAME)) || !existsSync(join(top, CONFIG_NAME))) return;
  throw new LabsError('bad-option', `the config for ${folder} is at the top of its repository`, {
    hint: `run \`labs init ${shellWord(shownPath(top))} --ci\``,
  });
}
