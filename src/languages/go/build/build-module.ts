import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isLabsError, LabsError } from '../../../base/errors.ts';
import { packagePath } from '../../../base/package-path.ts';
import type { Sandbox } from '../../../base/sandbox/sandbox.ts';
import { whileBuilding } from '../../../base/share-cores.ts';
import { cacheFolder, digestOf, findCached, writeCached } from '../../../runner/submission/cache.ts';
import { nativeLibrary } from '../release/patches/native/native-library.ts';
import { patchedLibrary } from '../release/patches/patched-library.ts';
import { isTested } from '../release/versions.ts';
import { GO_SETTINGS } from '../wasm/go-host.ts';
import { commonModulesFolder, fetchCommonModules } from './common-modules.ts';
import { compileGo } from './compile.ts';
import { COMPILE_SCRIPT, compileInSandbox } from './compile-in-sandbox.ts';
import type { Compiled, CompileRequest } from './compile-request.ts';
import { goSources, LIBRARY_SOURCES } from './go-sources.ts';
import { type GoTarget, isNative, isTestTarget, staffOf } from './go-target.ts';
import { modulePackages } from './module-packages.ts';
import { compileLibrary } from './native/compile-library.ts';
import { NATIVE_ROOT, nativeFlags, requireCCompiler } from './native/native-build.ts';
import { tracedFiles } from './native/trace.ts';
import { usesHttp, usesSockets } from './network-use.ts';
import { preparationTool } from './preparation-tool.ts';
import { usesFiles } from './program-parts.ts';
import { nativePackages, standardPackages, testPackages } from './standard-packages.ts';
import { forPlainGo, RARE_COLLECTIONS, type Toolchain, withRoom } from './toolchain.ts';

type Program = Pick<CompileRequest, 'target' | 'entry' | 'toolchain' | 'isInstrumented' | 'probed'>;

/**
 * Compiles a lab's program, and once more if a module was missing that can be downloaded, or if Go's cache has no room.
 *
 * @param sandbox where it is compiled; undefined: with the rights of this process, which is for trusted code.
 * @param onWait hears of work that takes long, before it begins.
 */
export async function buildModule(
  program: Program,
  sandbox: Sandbox | undefined,
  onWait: (reason: string) => void,
  compileTrusted: typeof compileGo = compileGo,
): Promise<Compiled> {
  const { target } = program;
  const withFiles = usesFiles(target, program.entry);
  if (isNative(target)) requireCCompiler(target);
  let attempts = 0;
  const compile = async (toolchain: Toolchain) => {
    const mark = `go-library-${libraryDigest({ ...program, toolchain }, sandbox)}${isTestTarget(target) ? '-tests' : ''}`;
    const hasLibrary = findCached(mark) !== undefined;
    attempts++;
    if (!hasLibrary && attempts === 1) {
      // Patches that do not match must fail before the note.
      const library = isNative(target) ? nativeLibrary(toolchain, target.isRace) : {};
      onWait(`compiling Go’s library for ${useOf(target, toolchain)}: this happens once, and takes up to a minute`);
      const env = { ...RARE_COLLECTIONS, GOMAXPROCS: '' };
      if (isNative(target) && target.binary === 'tests' && sandbox === undefined)
        await compileLibrary(toolchain, {
          library,
          flags: nativeFlags(target),
          packages: ['testing', 'testing/internal/testdeps'],
          env,
          onWait,
        });
    }
    // A sandbox's library comes first, since the tool is compiled with it.
    const library = sandbox && (await libraryFor({ ...program, toolchain }, withFiles, onWait));
    const request = {
      ...program,
      toolchain,
      preparationTool: await preparationTool(toolchain, withFiles, {
        isNative: isNative(target),
        ...(sandbox && { env: {} }),
      }),
      traceTool:
        tracedFiles(target) && (await preparationTool(toolchain, withFiles, { isNative: true, program: 'trace' })),
      ownDigest: ownDigest(),
      commonModules: commonModulesFolder(),
      isRewritten: isRewritten(toolchain),
      // A sandbox keeps nothing. `labs go test` may fill the memory in which a library has its addresses with arguments.
      libraryStem:
        sandbox || target.kind === 'go-test' ? undefined : join(cacheFolder(), `go-rewritten-${ownDigest()}-`),
    };
    const built = await whileBuilding(async () => {
      if (!sandbox || !library) return compileTrusted({ ...request, checksBeside: hasLibrary });
      const packages = [library];
      if (target.kind === 'originals' && target.staff)
        packages.push(await modulePackages({ ...request, target }, { staff: target.staff, library, sandbox, onWait }));
      return compileInSandbox({ ...request, packages }, sandbox);
    });
    writeCached(mark, '');
    return built;
  };
  const toolchain = withRoom(program.toolchain);
  return compile(toolchain).catch(async (error: unknown) => {
    const again = (changes: Partial<Program>) =>
      buildModule({ ...program, ...changes }, sandbox, onWait, compileTrusted);
    // The build itself may have filled the disk of Go's cache.
    if (withRoom(toolchain) !== toolchain) return again({ toolchain: withRoom(toolchain) });
    const mayWorkPlain = isNative(target) && !toolchain.hasOnlyRealClock && !isTested(toolchain.version);
    // Asked for the virtual clock, this binary sends the run to the real one.
    if (isLabsError(error, 'unknown-go') && mayWorkPlain)
      return again({
        target: { ...target, plainRoot: NATIVE_ROOT },
        toolchain: forPlainGo(toolchain),
        probed: undefined,
      });
    if (!isLabsError(error, 'missing-module')) throw error;
    if (staffOf(target)?.hasStudentsGoMod === false) throw error;
    if (!existsSync(join(target.moduleFolder, 'go.mod'))) throw error;
    onWait('looking for the modules that go.mod requires');
    if (!(await fetchCommonModules(target, toolchain))) throw error;
    return compile(toolchain);
  });
}

function useOf(target: GoTarget, { hasOnlyRealClock }: Toolchain): string {
  if (hasOnlyRealClock) return 'the real clock';
  if (isNative(target)) return 'the native machine';
  return isTestTarget(target) ? 'Go tests in WebAssembly' : 'WebAssembly';
}

function libraryFor(
  { target, entry, toolchain }: Program,
  withFiles: boolean,
  onWait: (reason: string) => void,
): Promise<string> {
  if (isNative(target)) return nativePackages(toolchain, target, onWait);
  return isTestTarget(target)
    ? testPackages(toolchain, usesHttp(target.root, target.main))
    : standardPackages(toolchain, withFiles, usesSockets(target, entry));
}

/** A digest of everything that a module depends on, beside the submission. */
export function buildDigest(toolchain: Toolchain, withFiles: boolean, isNative = false): string {
  if (isNative) return digestOf(ownDigest(), toolchain.identity);
  const settings = [toolchain.identity, GO_SETTINGS, isRewritten(toolchain), withFiles];
  return digestOf(ownDigest(), JSON.stringify(settings));
}

let own: string | undefined;

/** A digest of our part in a build. The script holds the whole build, with the rewriter. */
function ownDigest(): string {
  own ??= digestOf(
    readFileSync(packagePath('dist', COMPILE_SCRIPT)),
    ...[...goSources(), ...goSources('', LIBRARY_SOURCES)].flat(),
  );
  return own;
}

/** The rewriter knows the code of the tested compilers. Leaving it out costs only speed. */
function isRewritten({ version }: Toolchain): boolean {
  const { LABS_GO_REWRITE: choice = '' } = process.env;
  if (['', 'on', 'off'].includes(choice)) return choice !== 'off' && isTested(version);
  throw new LabsError('bad-go-setting', `LABS_GO_REWRITE is '${choice}', but must be 'on' or 'off'`, {
    hint: 'remove the variable, or set it to off to run the WebAssembly as Go compiled it',
  });
}

/** Go may compile its library again when this changes. */
function libraryDigest({ target, entry, toolchain }: Program, sandbox: Sandbox | undefined): string {
  const { identity, environment } = toolchain;
  const library = isNative(target)
    ? [ownDigest(), toolchain.hasOnlyRealClock, target.isRace, target.binary === 'plugin']
    : patchedLibrary(toolchain, usesFiles(target, entry));
  return digestOf(JSON.stringify([identity, environment.GOCACHE, sandbox !== undefined, library]));
}
