import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isOutside } from '../../../base/is-outside.ts';
import { realPath } from '../../../base/real-path.ts';
import { shownLine } from '../../../base/shown-text.ts';
import { directivesIn, folderWith, localModules, moduleName } from '../../glomers/go-module.ts';
import { isIn } from '../module-file.ts';
import { findToolchain, userSetting } from '../toolchain.ts';
import { type ListedPackage, parsePackages } from './go-list.ts';

/** Where `go test` finds the other modules that a module needs. */
export interface ChosenModules {
  /** Name → folder of those that are in folders of the user. */
  local: Readonly<Record<string, string>>;
  /** True if Go takes nothing from the module's folder `vendor`. */
  ignoresVendor: boolean;
  /** Sentences about the choices that our build does not follow. */
  notes: readonly string[];
}

/** The path of the `go.work` that counts for the user in a folder. */
export function workFileOf(folder: string): string | undefined {
  const setting = userSetting('GOWORK', findToolchain().settingsFile);
  if (setting === 'off') return undefined;
  if (setting !== '' && setting !== 'auto') return setting;
  const workspace = folderWith('go.work', folder, undefined);
  return workspace && join(workspace, 'go.work');
}

/** Asks Go, unless there is nothing to choose from. */
export function chosenModules(root: string, tagsFlag: string): ChosenModules {
  const nothing = { local: {}, ignoresVendor: false, notes: [] };
  if (!existsSync(join(root, 'go.mod'))) return nothing;
  const workFile = workFileOf(root);
  const replaced = directivesIn(join(root, 'go.mod'), 'replace');
  const vendor = join(root, 'vendor');
  if (workFile === undefined && replaced.length === 0 && !existsSync(vendor)) return nothing;
  // Our go.mod also needs the modules that nothing imports, about which Go's list of packages is silent.
  const local = localModules(root, undefined, workFile ?? '');
  const { packages, complaint } = listImports(root, workFile, tagsFlag);
  if (complaint !== undefined)
    return { ...nothing, local, notes: [`labs chooses the modules itself, because Go says: ${complaint}`] };
  const notes = new Set<string>();
  for (const { ImportPath = '', Dir, Module, Error: failure } of packages) {
    if (Module === undefined || Dir === undefined) {
      const name = Object.keys(local).find((each) => isIn(each, ImportPath));
      if (name !== undefined && failure !== undefined)
        notes.add(`labs takes ${name} from ${local[name]}, but Go says: ${firstLine(failure.Err)}`);
    } else if (Module.Dir === undefined) {
      if (isOutside(vendor, Dir)) notes.add('unlike go test, labs ignores the vendor folder of the workspace');
    } else if (Module.Main || (Module.Replace !== undefined && Module.Replace.Version === undefined)) {
      local[Module.Path] = realPath(Module.Dir);
    } else {
      delete local[Module.Path];
      const { Path, Version } = Module.Replace ?? {};
      if (Path !== undefined && !replaced.some((words) => words.at(-2) === Path && words.at(-1) === Version))
        notes.add(`unlike go test, labs ignores that the workspace replaces ${Module.Path} by ${Path} ${Version}`);
    }
  }
  const ignoresVendor = packages.every(({ Dir }) => Dir !== undefined && isOutside(vendor, Dir));
  return { local, ignoresVendor, notes: [...notes] };
}

/** The packages of other modules that a module and its tests import, directly or not. */
function listImports(
  root: string,
  workFile: string | undefined,
  tagsFlag: string,
): { packages: ListedPackage[]; complaint?: string } {
  const { environment, settingsFile } = findToolchain();
  const env = { ...environment, GOWORK: workFile ?? 'off', CGO_ENABLED: userSetting('CGO_ENABLED', settingsFile) };
  const args = ['list', '-e', '-deps', '-test', '-buildvcs=false', '-json=ImportPath,Dir,Standard,Module,Error'];
  const options = { cwd: root, env, encoding: 'utf8', maxBuffer: Number.POSITIVE_INFINITY } as const;
  const { status, stdout, stderr } = spawnSync('go', [...args, tagsFlag, './...'], options);
  if (status !== 0) return { packages: [], complaint: firstLine(stderr ?? '') };
  const listed = parsePackages(stdout);
  const unmatched = listed.find(({ ImportPath }) => ImportPath === './...')?.Error;
  if (unmatched !== undefined) return { packages: [], complaint: firstLine(unmatched.Err) };
  const own = moduleName(root) ?? '';
  const isOwn = ({ Module, ImportPath = '' }: ListedPackage): boolean =>
    Module === undefined ? isIn(own, ImportPath) : Module.Path === own;
  return { packages: listed.filter((each) => !each.Standard && !isOwn(each)) };
}

function firstLine(text: string): string {
  return shownLine(
    text
      .trim()
      .replace(/^go: /, '')
      .replace(/[:;]?\n.*/s, ''),
    300,
  );
}
