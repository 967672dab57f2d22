import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { OLDEST_GO } from '../../release/versions.ts';
import { usualVetFlags } from '../go-test/go-vet.ts';
import { libraryOverlay } from '../overlay.ts';
import { runGo } from '../run-go.ts';
import type { Toolchain } from '../toolchain.ts';
import { inWorkFolder } from '../work-folder.ts';

export interface LibraryRequest {
  library: Readonly<Record<string, string>>;
  packages: readonly string[];
  flags: readonly string[];
  /** True to add what `go vet` needs of these packages. */
  isVetted?: boolean;
  env: Readonly<Record<string, string>>;
  onWait(reason: string): void;
}

const PROGRESS_EVERY_MS = 10_000;

/** Compiles packages of the patched library into a build cache, and tells how far it has come. */
export async function compileLibrary(toolchain: Toolchain, request: LibraryRequest): Promise<void> {
  const { library, packages, isVetted, env, onWait } = request;
  return inWorkFolder(async (work) => {
    const flags = ['-trimpath', '-buildvcs=false', '-overlay', libraryOverlay(work, library), ...request.flags];
    const options = { cwd: writeImporter(work, packages), env: { ...env, CGO_ENABLED: '' } };
    // No module can import an internal package, and a plugin is one package.
    const internal = flags.includes('-buildmode=plugin') ? [] : packages.filter((name) => name.includes('internal'));
    const count = { all: 0, begun: 0 };
    await runGo(toolchain, ['list', '-deps', ...flags, '.', ...internal], { ...options, onLine: () => count.all++ });
    const progress = setInterval(
      () => onWait(`compiling Go’s library: package ${count.begun} of ${count.all}`),
      PROGRESS_EVERY_MS,
    );
    const build = ['build', '-v', ...flags, '.', ...internal];
    await runGo(toolchain, build, { ...options, onLine: () => count.begun++ }).finally(() => clearInterval(progress));
    // The order of these flags is a part of Go's key, so it is that of `requireVetted`.
    if (isVetted) await runGo(toolchain, ['vet', ...usualVetFlags(toolchain), ...flags], options);
  });
}

/** Writes a program that imports packages, and returns its folder. */
export function writeImporter(work: string, packages: readonly string[]): string {
  const folder = join(work, 'importer');
  const imports = packages.flatMap((name) => (/\/js$|internal/.test(name) ? [] : `import _ "${name}"`));
  mkdirSync(folder);
  writeFileSync(join(folder, 'go.mod'), `module importer\n\ngo ${OLDEST_GO}\n`);
  writeFileSync(join(folder, 'importer.go'), ['package main', ...imports, 'func main() {}'].join('\n'));
  return folder;
}
