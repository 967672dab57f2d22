import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { packagePath } from '../../base/package-path.ts';
import { shownPath } from '../../base/paths.ts';
import type { MitHandout } from '../../languages/handouts.ts';

/** Adds the package `lab` to a module, for editors and `go vet`. @param labTree MIT's handout, whose Raft takes our peers. */
export function addGoDeclarations(module: string, labTree?: MitHandout): void {
  cpSync(packagePath('templates', 'lab-go', 'lab'), join(module, 'lab'), { recursive: true });
  const name = labTree && moduleNameIn(labTree.moduleFolder);
  if (name === undefined) return;
  const path = join(module, 'lab', 'lab.go');
  const text = readFileSync(path, 'utf8')
    .replace(/^package lab\n/m, `$&\nimport "${name}/labrpc"\n`)
    .replace(/^type Peer struct\{\}\n\n((?:\/\/.*\n)+)func \(p \*Peer\) Call.*/m, '//\n$1type Peer = labrpc.ClientEnd');
  writeFileSync(path, text);
}

/** @throws LabsError unless these stubs are a module, with the name of the one that the workspace may have already. */
export function requireSameModule(stubs: string, workspace: string): void {
  const [own, other] = [stubs, workspace].map(moduleNameIn);
  if (own !== undefined && own === (other ?? own)) return;
  const problem = own === undefined ? 'names no module' : `calls the module '${own}', but the workspace has '${other}'`;
  throw new LabsError('bad-lab', `${shownPath(join(stubs, 'go.mod'))} ${problem}`, {
    hint: `the stubs of all labs become one module, so each needs a go.mod that begins with \`module ${other ?? 'course'}\``,
  });
}

function moduleNameIn(folder: string): string | undefined {
  const path = join(folder, 'go.mod');
  return existsSync(path) ? /^module\s+(\S+)/m.exec(readFileSync(path, 'utf8'))?.[1] : undefined;
}
