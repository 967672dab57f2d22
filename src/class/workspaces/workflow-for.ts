import { existsSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { LabsError, orError } from '../../base/errors.ts';
import { git } from '../../base/git.ts';
import { packagePath } from '../../base/package-path.ts';
import { realPath } from '../../base/paths.ts';

const WORKFLOW = '.github/workflows/labs.yml';

export interface Workflow {
  /** The way from the folder of the code to its repository's top; empty if the folder is the top. */
  top: string;
  /** The workflow's file, from the folder of the code. */
  name: string;
  /** The name of its status check on GitHub. */
  check: string;
  text: string;
}

/**
 * The workflow that tests an existing folder. GitHub reads workflows only at the top of a repository.
 *
 * @throws LabsError if GitHub would evaluate a part of the folder's name.
 */
export function workflowFor(folder: string): Workflow {
  const template = readFileSync(packagePath('templates', 'workspace', WORKFLOW), 'utf8');
  const [code, repository] = [realPath(folder), topOf(folder)];
  if (code === repository) return { top: '', name: WORKFLOW, check: 'labs', text: template };
  const [top, way] = [relative(code, repository).replaceAll(sep, '/'), relative(repository, code).replaceAll(sep, '/')];
  if (way.includes('${{')) {
    throw new LabsError('bad-option', `a workflow cannot name the folder ${way}`, {
      hint: 'choose a name without braces',
    });
  }
  const input = `folder: ${JSON.stringify(way)}`;
  const text = template
    .replace(/^( +)run: /m, (line, indent) => `${indent}working-directory: ${JSON.stringify(way)}\n${line}`)
    .replace(/(?<=uses: )\.\/(\.labs\/node_modules.*)/, (_, path) => JSON.stringify(`./${way}/${path}`))
    .replaceAll(/^( +)base: .*/gm, (line, indent) => `${line}\n${indent}${input}`);
  // Other folders may have workflows, too. Two with the same name would cancel each other.
  for (let count = 1; ; count++) {
    const id = count === 1 ? 'labs' : `labs-${count}`;
    const name = `${top}/${WORKFLOW.replace('labs', id)}`;
    if (!existsSync(join(code, name)) || readFileSync(join(code, name), 'utf8').includes(input))
      return {
        top,
        name,
        check: id,
        text: text.replace(/^name: labs/m, `name: ${id}`).replace(/^ {2}labs:/m, `  ${id}:`),
      };
  }
}

/** A folder may still become the top of a repository if it is in none, if git ignores it, or if it lies in a clone of labs. */
function topOf(folder: string): string {
  const top = orError(() => realPath(git(folder, ['rev-parse', '--show-toplevel'])));
  if (top instanceof LabsError || top === realPath(packagePath())) return realPath(folder);
  const isIgnored = !(orError(() => git(top, ['check-ignore', realPath(folder)])) instanceof LabsError);
  return isIgnored ? realPath(folder) : top;
}
