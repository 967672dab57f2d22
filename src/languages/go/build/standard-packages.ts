import { join } from 'node:path';
import { isLabsError } from '../../../base/errors.ts';
import { addToCachedFolder, copyCachedFolder, digestOf, openCachedFolder } from '../../../runner/submission/cache.ts';
import { GROUPS } from '../../../runner/submission/prune-cache.ts';
import { nativeLibrary } from '../release/patches/native/native-library.ts';
import { patchedLibrary, withPatches } from '../release/patches/patched-library.ts';
import { NETWORK_PATCHES, TEST_PATCHES } from '../release/patches/test-patches.ts';
import type { TestTarget } from './go-target.ts';
import { SYSTEMS } from './go-test/go-list.ts';
import { usualVetFlags } from './go-test/go-vet.ts';
import { compileLibrary, type LibraryRequest, writeImporter } from './native/compile-library.ts';
import { nativeFlags } from './native/native-build.ts';
import { usesHttp } from './network-use.ts';
import { libraryOverlay } from './overlay.ts';
import { preparationTool } from './preparation-tool.ts';
import { runGo } from './run-go.ts';
import type { Toolchain } from './toolchain.ts';
import { inWorkFolder } from './work-folder.ts';

/** Packages of the standard library that solutions of the labs import. Each sandbox compiles others anew. */
const PACKAGES =
  'bufio bytes container/heap container/list context crypto/rand crypto/sha256 encoding/binary encoding/gob ' +
  'encoding/json errors flag fmt hash/fnv hash/maphash io/ioutil log math/big math/bits math/rand os/signal path/filepath ' +
  'reflect regexp runtime/debug sort strconv strings sync/atomic syscall/js time unicode/utf16';

interface Content {
  library: Record<string, string>;
  packages: string;
  /** Also what `go vet` needs of these packages, for Linux? */
  isVetted?: boolean;
  /** Absent: they are compiled to WebAssembly. */
  native?: Pick<LibraryRequest, 'flags' | 'onWait'> & { fitsTool: boolean };
  /** Returns a cache that has many of the packages already. Go compiles only those that are missing or patched differently. */
  base?: (() => Promise<string>) | undefined;
}

/** Name → the work on that folder. A refusal stays: every submission of a class would try again. */
const making = new Map<string, Promise<string>>();

/**
 * A build cache with the standard library's packages. Nothing of a submission gets into it: sandboxes only read it. It is made
 * once for each toolchain, and once more when the first program with sockets comes.
 */
export async function standardPackages(toolchain: Toolchain, usesFiles: boolean, usesSockets = false): Promise<string> {
  const library = withPatches(toolchain, patchedLibrary(toolchain, usesFiles), usesSockets ? NETWORK_PATCHES : []);
  const packages = usesSockets ? `${PACKAGES} net/http/pprof net/rpc` : PACKAGES;
  const base = usesSockets ? () => standardPackages(toolchain, usesFiles) : undefined;
  return cachedPackages(toolchain, usesFiles, { library, packages, base });
}

/** The same for a hand-out's own tests. */
export async function testPackages(toolchain: Toolchain, usesHttp: boolean): Promise<string> {
  const library = withPatches(toolchain, patchedLibrary(toolchain, true), TEST_PATCHES);
  const packages = packagesOfTests(usesHttp);
  const base = () => (usesHttp ? testPackages(toolchain, false) : standardPackages(toolchain, true));
  return cachedPackages(toolchain, true, { library, packages, isVetted: true, base });
}

/** The same for the native machine. Go compiles its whole library in another way for a plugin. */
export async function nativePackages(
  toolchain: Toolchain,
  target: TestTarget,
  onWait: (reason: string) => void,
  hasHttp = usesHttp(target.root, target.main),
): Promise<string> {
  const { binary, isRace } = target;
  const isPlugin = binary === 'plugin';
  const packages = packagesOfTests(hasHttp).replace('syscall/js ', '');
  const flags = [...nativeFlags({ isRace }), ...(isPlugin ? ['-buildmode=plugin'] : [])];
  const library = nativeLibrary(toolchain, isRace);
  const base = hasHttp ? () => nativePackages(toolchain, target, onWait, false) : undefined;
  const needsVet = !isPlugin && !target.skipsVet;
  const native = { flags, onWait, fitsTool: !isPlugin && !isRace };
  return cachedPackages(toolchain, true, { library, packages, base, isVetted: needsVet, native });
}

function packagesOfTests(usesHttp: boolean): string {
  return `${PACKAGES} embed net os/exec testing testing/internal/testdeps${usesHttp ? ' net/rpc' : ''}`;
}

async function cachedPackages(toolchain: Toolchain, usesFiles: boolean, content: Content): Promise<string> {
  const { library, packages, native } = content;
  const digest = digestOf(JSON.stringify([toolchain.identity, packages, library, ...(native?.flags ?? [])]));
  const name = join(GROUPS.libraries, digest);
  const work = making.get(name) ?? checkOrMake(name, toolchain, usesFiles, content);
  making.set(name, work);
  work.then(
    () => making.delete(name),
    (error: unknown) => {
      if (!isLabsError(error, 'unknown-go')) making.delete(name);
    },
  );
  return work;
}

async function checkOrMake(
  name: string,
  toolchain: Toolchain,
  usesFiles: boolean,
  { library, packages, isVetted = false, native, base }: Content,
): Promise<string> {
  const { path, isWhole } = openCachedFolder(name, toolchain.identity);
  if (isWhole) return path;
  return inWorkFolder(async (work) => {
    const env = { GOCACHE: join(work, 'packages') };
    const names = packages.split(' ');
    if (base !== undefined) copyCachedFolder(await base(), env.GOCACHE);
    if (native !== undefined) await compileLibrary(toolchain, { ...native, library, packages: names, isVetted, env });
    else {
      const build = ['build', '-trimpath', '-overlay', libraryOverlay(work, library), ...names];
      await runGo(toolchain, build, { cwd: toolchain.root, env: { ...SYSTEMS.wasm, ...env } });
      // Go keeps other facts about a package that it vets than about those that this one imports.
      const vet = ['vet', '-trimpath', ...usualVetFlags(toolchain)];
      if (isVetted) await runGo(toolchain, vet, { cwd: writeImporter(work, names), env: { ...SYSTEMS.linux, ...env } });
    }
    const folder = addToCachedFolder(name, env.GOCACHE);
    // With the user's build cache, the tool would compile the library again.
    if (native?.fitsTool !== false)
      await preparationTool(toolchain, usesFiles, { isNative: native !== undefined, env });
    return folder;
  });
}
