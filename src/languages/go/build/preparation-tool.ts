import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { digestOf, ensureCached, findCached } from '../../../runner/submission/cache.ts';
import { patchedLibrary } from '../release/patches/patched-library.ts';
import { goSources } from './go-sources.ts';
import { SYSTEMS } from './go-test/go-list.ts';
import { libraryFlags } from './native/library-flags.ts';
import { traceSources } from './native/trace.ts';
import { libraryOverlay } from './overlay.ts';
import { runGo } from './run-go.ts';
import { linkerFlags, RARE_COLLECTIONS, type Toolchain } from './toolchain.ts';
import { inWorkFolder } from './work-folder.ts';

/** Packages that hardly any lab shares with the tool. Without inlining they compile in two thirds of the time. */
const NOT_INLINED = ['prepare/...', 'go/...', 'regexp/...'];

/** Each program of the tool, and the folders that are compiled for it. */
const PROGRAMS = { prepare: ['.', './library'], tests: ['./tests'], trace: ['.'] } as const;

export interface ToolOptions {
  isNative?: boolean;
  program?: keyof typeof PROGRAMS;
  /** Settings for the `go` command. The default uses every core and the user's build cache. */
  env?: Readonly<Record<string, string>>;
}

/** Name → the build that this process has under way. */
const building = new Map<string, Promise<string>>();

/**
 * The path of the tool that reads and changes Go files, which is itself in Go: compiled once for every version of the two.
 * It has the patched library of its machine, so Go compiles only one library.
 */
export async function preparationTool(
  toolchain: Toolchain,
  usesFiles: boolean,
  { isNative = false, program = 'prepare', env = { ...RARE_COLLECTIONS, GOMAXPROCS: '' } }: ToolOptions = {},
): Promise<string> {
  const flags = isNative
    ? [linkerFlags(true)]
    : ['-trimpath', '-buildvcs=false', linkerFlags(), ...NOT_INLINED.map((name) => `-gcflags=${name}=-l`)];
  const library = isNative ? {} : patchedLibrary(toolchain, usesFiles);
  const sources = program === 'trace' ? traceSources('tool') : [...goSources('prepare')];
  const name = `go-${program}-${digestOf(JSON.stringify([toolchain.identity, flags, library, sources]))}${isNative ? '.elf' : ''}`;
  const found = findCached(name);
  if (found !== undefined) return found.path;
  const build = async (work: string) => {
    const folder = join(work, 'sources');
    for (const [path, text] of sources) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    const args = [
      'build',
      ...flags,
      ...(isNative ? libraryFlags(toolchain, work) : ['-overlay', libraryOverlay(work, library)]),
      '-o',
      work,
      ...PROGRAMS[program].slice(0, isNative ? 1 : undefined),
    ];
    await runGo(toolchain, args, { cwd: folder, env: { ...env, ...SYSTEMS[isNative ? 'native' : 'wasm'] } });
    return ensureCached(name, readFileSync(join(work, program)));
  };
  const path = building.get(name) ?? inWorkFolder(build).finally(() => building.delete(name));
  building.set(name, path);
  return path;
}
