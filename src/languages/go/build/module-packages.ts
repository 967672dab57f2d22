import { copyFileSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { LabsError } from '../../../base/errors.ts';
import type { Sandbox } from '../../../base/sandbox/sandbox.ts';
import {
  addToCachedFolder,
  digestOf,
  findCached,
  openCachedFolder,
  writeCached,
} from '../../../runner/submission/cache.ts';
import { GROUPS, markUsed } from '../../../runner/submission/prune-cache.ts';
import { moduleName } from '../glomers/go-module.ts';
import { compileInSandbox, LIMITS } from './compile-in-sandbox.ts';
import type { CompileRequest } from './compile-request.ts';
import type { OriginalsTarget, StaffModules } from './go-target.ts';
import { goList, SYSTEMS } from './go-test/go-list.ts';
import { tagsFlag } from './go-test/go-package.ts';
import { isIn, withLocalImports } from './module-file.ts';
import { inWorkFolder } from './work-folder.ts';

interface Request extends CompileRequest {
  target: OriginalsTarget;
}

interface Setting {
  staff: StaffModules;
  /** The cache of Go's library. */
  library: string;
  sandbox: Sandbox;
  onWait(reason: string): void;
}

/** One package with C, such as SQLite, may take minutes. */
const CPU_S = 900;

/** The folder of the program that imports what the handout imports. */
const IMPORTER = 'importer';

/** A program of a handout, for one library → the cache that has its imports. */
const caches = new Map<string, Promise<string>>();
let latest: Promise<unknown> = Promise.resolve();

/**
 * A build cache with the third-party packages that the staff's own copy of a program imports. They are compiled once for a class,
 * and all programs of a module share the cache. No code of the handout or of a submission gets into it.
 */
export async function modulePackages(request: Request, setting: Setting): Promise<string> {
  const key = JSON.stringify([setting.staff.root, setting.staff.cache, request.target.main, setting.library]);
  const known = caches.get(key);
  // A worker of a queue may outlive the cache.
  if (known !== undefined && existsSync(await known)) {
    markUsed(await known);
    return known;
  }
  // One after the other, since two programs have most of their imports in common.
  const work = latest.then(() => checkOrCompile(request, setting));
  latest = work.catch(() => caches.delete(key));
  caches.set(key, work);
  return work;
}

async function checkOrCompile(request: Request, { staff, library, sandbox, onWait }: Setting): Promise<string> {
  const name = join(GROUPS.compiledModules, digestOf(basename(staff.cache), basename(library)));
  const { path, isWhole } = openCachedFolder(name, request.toolchain.identity);
  const imports = importsOf(request, staff);
  const mark = `go-imports-${digestOf(name, ...imports)}`;
  if (imports.length === 0 || (isWhole && findCached(mark) !== undefined)) return path;
  onWait('compiling the modules that the handout requires: this happens once');
  return inWorkFolder(async (work) => {
    const [root, keptCache] = [join(work, 'module'), join(work, 'packages')];
    writeImporter(root, staff, imports);
    mkdirSync(keptCache);
    const target: OriginalsTarget = {
      ...request.target,
      root,
      moduleFolder: root,
      localModules: staff.localModules,
      main: IMPORTER,
      studentFiles: [],
      staff: { ...staff, hasStudentsGoMod: false },
    };
    const plain = { isInstrumented: false, isRewritten: false, probed: undefined };
    // The build of the handout itself will report a package that is missing or does not compile.
    const isCompiled = await compileInSandbox(
      { ...request, ...plain, target, packages: [library, path], keptCache },
      sandbox,
      { ...LIMITS, cpuS: CPU_S },
    ).then(
      () => true,
      (error: unknown) => (error instanceof LabsError ? false : Promise.reject(error)),
    );
    const folder = addToCachedFolder(name, keptCache);
    if (isCompiled) writeCached(mark, '');
    return folder;
  });
}

/** The packages outside the handout that a program needs, also through the handout's other packages. */
function importsOf({ target, toolchain }: Request, staff: StaffModules): string[] {
  const { main, binary, machine } = target;
  if (!existsSync(join(staff.root, main))) return [];
  const args = [...(binary === 'tests' ? ['-test'] : []), '-deps', tagsFlag({ ...target, tags: [] }), `./${main}`];
  const listed = goList(staff.root, args, SYSTEMS[machine === 'native' ? machine : 'linux'], toolchain);
  const direct = listed.flatMap(({ Standard, Imports = [] }) => (Standard ? [] : Imports));
  const own = [moduleName(staff.root) ?? '', ...Object.keys(staff.localModules)];
  return withLocalImports({ ...target, localModules: staff.localModules }, direct)
    .filter((name) => staff.paths.some((path) => isIn(path, name)) || /^[^/ ]*\.[^/ ]*\//.test(name))
    .filter((name) => !name.includes(' ') && !name.endsWith('.test') && !own.some((path) => isIn(path, name)))
    .sort();
}

function writeImporter(root: string, staff: StaffModules, imports: readonly string[]): void {
  mkdirSync(join(root, IMPORTER), { recursive: true });
  const has = (name: string) => existsSync(join(staff.root, name));
  for (const name of ['go.mod', 'go.sum'].filter(has)) copyFileSync(join(staff.root, name), join(root, name));
  if (has('vendor')) symlinkSync(join(staff.root, 'vendor'), join(root, 'vendor'));
  const lines = imports.map((name) => `import _ ${JSON.stringify(name)}`);
  writeFileSync(join(root, IMPORTER, 'main.go'), ['package main', ...lines, 'func main() {}\n'].join('\n'));
  writeFileSync(join(root, IMPORTER, 'main_test.go'), 'package main\n');
}
