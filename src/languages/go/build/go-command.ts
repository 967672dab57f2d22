import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { isAbsolute, join, resolve, sep } from 'node:path';
import { machineTrouble } from '../../../base/machine-trouble.ts';
import { watchProcess } from '../../../base/sandbox/process-tree.ts';
import type { BuildPaths } from '../../../runner/submission/cached-build.ts';
import { listingFlags } from '../release/instrument/listing.ts';
import { minorVersion } from '../release/versions.ts';
import { exhaustedMachine } from './build-error.ts';
import { callGo } from './call-go.ts';
import type { Build } from './compile-request.ts';
import { findModules } from './find-modules.ts';
import { folderOf, hasOurMain, isNative, isTestTarget, needsVet, type OriginalsTarget } from './go-target.ts';
import { FILE_FIELDS, type ListedPackage, parsePackages, SYSTEMS } from './go-test/go-list.ts';
import { usualVetFlags } from './go-test/go-vet.ts';
import { type PlainBuild, requireVetted, testsCompileForLinux } from './go-test/graded-build.ts';
import { isIn, withLocalImports } from './module-file.ts';
import { nativeFlags, programFlags } from './native/native-build.ts';
import { type Overlay, ownName } from './overlay.ts';
import { linkerFlags, RARE_COLLECTIONS } from './toolchain.ts';

/** The calls of the `go` command for one build. */
export class GoCommand {
  readonly env: Readonly<Record<string, string>>;
  /** The packages that the program imports from other modules. */
  readonly outside: readonly string[];
  readonly unoffered: string | undefined;
  /** The compiler's further flags for the module's own packages. */
  readonly compilerFlags: readonly string[] = [];
  readonly #request: Build;
  readonly #overlay: Overlay;
  readonly #moduleFlags: readonly string[];
  readonly #importsLocalModule: boolean;
  readonly #hasTests: boolean;
  readonly #main: string;
  #library: Record<string, string> | undefined;
  #overlayCount = 0;

  constructor(request: Build, overlay: Overlay) {
    const { target, toolchain, module, isSandboxed } = request;
    this.outside = withLocalImports(target, overlay.outside);
    const local = this.outside.filter((name) =>
      Object.keys(target.localModules ?? {}).some((path) => isIn(path, name)),
    );
    const modules = findModules(request, this.outside, local);
    this.unoffered = modules.unoffered;
    const memory = isSandboxed ? {} : RARE_COLLECTIONS;
    this.env = {
      ...toolchain.environment,
      ...memory,
      ...modules.env,
      ...SYSTEMS[isNative(target) ? 'native' : 'wasm'],
    };
    // Go would turn the module's real paths into import paths, even in a line directive.
    if (isNative(target) && target.plainRoot === target.root) this.compilerFlags = ['-trimpath='];
    this.#request = request;
    this.#overlay = overlay;
    this.#moduleFlags = modules.flags;
    this.#importsLocalModule = local.length > 0;
    this.#hasTests = isTestTarget(target) && target.binary === 'tests';
    this.#main = hasOurMain(target) ? `${module.prefix}/labsmain` : `./${target.main}`;
  }

  /** Path in Go's library → path of its patched copy. */
  get library(): Record<string, string> {
    this.#library ??= this.#overlay.writeLibrary();
    return this.#library;
  }

  /** Returns true if the code compiles. @param log the path of a file for all that Go prints. */
  async build(output: string, log: string): Promise<boolean> {
    const { target, module } = this.#request;
    // Go would raise the module's language to that of a local module, and with it change what a loop's variable means.
    const language =
      this.#importsLocalModule && hasOurMain(target) ? `-lang=go1.${minorVersion(module.language)}` : undefined;
    const args = [
      ...(this.#hasTests ? ['test', '-c', '-vet=off'] : ['build']),
      ...this.#preparedFlags(),
      linkerFlags(isNative(target)),
      ...(isNative(target) ? programFlags(target, module.prefix) : listingFlags(module.prefix, language)),
      ...['-o', output, this.#main],
    ];
    const printed = openSync(log, 'w');
    return this.#succeeds(args, this.env, printed)
      .catch((error: unknown) => (machineTrouble(error) === undefined ? false : Promise.reject(error)))
      .finally(() => closeSync(printed));
  }

  /** Asks where Go has found the packages: that may be behind a link, in `vendor`, or in another module. */
  async list(furtherFlags: readonly string[] = []): Promise<ListedPackage[]> {
    const flags = [...furtherFlags, ...this.#preparedFlags(), ...(this.#hasTests ? ['-test'] : [])];
    const args = ['list', '-e', '-deps', `-json=Dir,Standard,${FILE_FIELDS}`, ...flags, this.#main];
    const { stdout, stderr, error } = await callGo(args, { cwd: this.#request.target.root, env: this.env });
    if (error !== null) throw exhaustedMachine(stderr) ?? error;
    return parsePackages(stdout);
  }

  /** Returns true if nobody needs to vet the files again. @throws LabsError for the findings in a graded build. */
  async vet(): Promise<boolean> {
    const { target, toolchain } = this.#request;
    if (!needsVet(target)) return false;
    if (this.#canVetAsWebAssembly()) {
      const args = ['vet', ...usualVetFlags(toolchain), ...this.#plainFlags(this.library), this.#main];
      if (await this.#succeeds(args)) return true;
    }
    if (target.kind === 'originals') await requireVetted(this.#plainBuild(target));
    return false;
  }

  /** The packages that the student's own package imports on Linux; none if Go cannot tell. */
  async listForLinux(): Promise<ListedPackage[]> {
    const { target, entry } = this.#request;
    if (target.kind === 'originals') return [];
    const fields = '-json=ImportPath,Name,Dir,GoFiles';
    const args = ['list', '-e', '-deps', fields, ...this.#plainFlags({}), `./${folderOf(target, entry)}`];
    const { stdout, error } = await callGo(args, { cwd: target.root, env: { ...this.env, ...SYSTEMS.linux } });
    return error === null ? parsePackages(stdout) : [];
  }

  /** Compiles the student's own package without our changes, and links nothing. */
  compilesForLinux(): Promise<boolean> {
    const { target, entry } = this.#request;
    if (target.kind === 'originals') return testsCompileForLinux(this.#plainBuild(target));
    const args = ['list', '-export', ...this.#plainFlags({}), `./${folderOf(target, entry)}`];
    return this.#succeeds(args, { ...this.env, ...SYSTEMS.linux });
  }

  /**
   * To vet for another system, Go compiles a whole library for it. That is needless if WebAssembly has the same files, and they are
   * clean. A sandbox has that library anyway, since it could not keep one that it compiled after a finding.
   */
  #canVetAsWebAssembly(): boolean {
    const { target, isSandboxed, hasOtherFiles } = this.#request;
    const hasSameFiles = !hasOtherFiles && Object.keys(this.#overlay.replace).every((path) => ownName(path) === path);
    return !isNative(target) && !isSandboxed && hasSameFiles;
  }

  /** A native build keeps its library, so that Go need not compile a second one. */
  #plainBuild(target: OriginalsTarget): PlainBuild {
    const flags = this.#plainFlags(isNative(target) ? this.library : {});
    return { target, toolchain: this.#request.toolchain, flags, env: this.env };
  }

  #preparedFlags(): string[] {
    const flags = this.#flagsWith({ ...this.#overlay.replace, ...this.library });
    if (this.compilerFlags.length === 0) return flags;
    return [...flags, `-gcflags=${this.#request.module.prefix}/...=-dwarf=false ${this.compilerFlags.join(' ')}`];
  }

  /** With these flags, Go reads the student's unchanged files. Handouts up to 2020 still need our go.mod. */
  #plainFlags(library: Record<string, string>): string[] {
    const goMod = join(this.#request.target.root, 'go.mod');
    const copy = this.#overlay.replace[goMod];
    return this.#flagsWith({ ...library, ...(copy !== undefined && { [goMod]: copy }) });
  }

  #flagsWith(replace: Record<string, string>): string[] {
    const { target, module, workFolder } = this.#request;
    // Another call may be reading its own file.
    const overlay = join(workFolder, `overlay-${this.#overlayCount++}.json`);
    writeFileSync(overlay, JSON.stringify({ Replace: { ...module.lowered, ...replace } }));
    const tags = target.kind === 'go-test' && target.files.tags.length > 0 ? [`-tags=${target.files.tags}`] : [];
    const ofTarget = isNative(target) ? nativeFlags(target) : tags;
    return [...this.#moduleFlags, '-overlay', overlay, '-trimpath', '-buildvcs=false', ...ofTarget];
  }

  async #succeeds(args: readonly string[], env = this.env, stderr: number | 'ignore' = 'ignore'): Promise<boolean> {
    const child = spawn('go', args, { cwd: this.#request.target.root, env, stdio: ['ignore', 'ignore', stderr] });
    watchProcess(child);
    const [code] = await once(child, 'exit');
    return code === 0;
  }
}

/**
 * The files that Go has resolved the imports to, outside its library and its module cache, and their folders.
 *
 * @param env the settings with which Go has listed the packages.
 */
export function buildPaths(listed: readonly ListedPackage[], env: Readonly<Record<string, string>>): BuildPaths {
  const [testMain] = listed.flatMap(({ GoFiles = [] }) => GoFiles.filter(isAbsolute));
  const tests = testMain && readFileSync(testMain, 'utf8').match(/(?<=\{")Test[^"]*(?=", _x?test\.)/g);
  const packages = listed.flatMap(({ Dir, Standard, ...files }) => {
    if (Dir === undefined || Standard || Dir.startsWith(env.GOMODCACHE + sep)) return [];
    // A package of ours exists only in the overlay, and the `main` of a test binary is a file in Go's cache.
    const names = FILE_FIELDS.flatMap((field) => files[field] ?? []).filter((name) => !isAbsolute(name));
    return { folder: Dir, paths: names.map((name) => resolve(Dir, name)) };
  });
  return {
    inputs: packages.flatMap(({ paths }) => paths.flatMap((path) => [path, ownName(path)])).filter(existsSync),
    tests: tests || [],
    tried: packages.map(({ folder }) => folder),
  };
}
