import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BuildFailure, Plugin } from 'esbuild';
import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import { packagePath } from '../../base/package-path.ts';
import { realPath } from '../../base/paths.ts';
import { findReference, HOW_TO_GET_REFERENCE, referencePath } from '../../base/reference-path.ts';
import type { Bundle } from '../../harness/nodes/bundle.ts';
import { REALM_SCRIPT } from '../../harness/realm/realm-script.ts';
import { loadReference } from '../../round/selfcheck/load-reference.ts';
import { applyPatches, patchedSources, type SourcePatch } from '../../runner/submission/source-patch.ts';

/** Finds the SDK by its name, wherever the systems are installed. */
const sdk: Plugin = {
  name: 'labs-sdk',
  setup(build) {
    build.onResolve({ filter: /^labs[/]/ }, ({ path }) => ({
      path: packagePath('src', 'sdk', `${path.slice('labs/'.length)}.ts`),
    }));
  },
};

const HOMEWORK = 'labs-homework';

/** Finds what a system takes from the solutions of the labs. `labs/changed/NAME.ts` stands for a Raft without one of its rules. */
function homework(): Plugin {
  const folder = findReference('labs');
  const solutions = folder && realPath(folder);
  let patches: readonly SourcePatch[] = [];
  return {
    name: HOMEWORK,
    setup(build) {
      build.onResolve({ filter: /^[.][.][/](?:[.][.][/])*labs[/]/ }, async ({ path }) => {
        const way = path.replace(/^[./]*labs[/]/, '');
        if (solutions === undefined) return { errors: [{ text: `${way} is not installed` }] };
        const [, name] = /^changed[/](.+)[.]ts$/.exec(way) ?? [];
        if (name === undefined) return { path: join(solutions, way) };
        const { CHANGED_RAFTS } = await loadReference<{ CHANGED_RAFTS: Record<string, readonly SourcePatch[]> }>(
          'planted-bugs',
          'lectures',
          'index.ts',
        );
        patches = known(CHANGED_RAFTS[name], `changed Raft ${name}`);
        return { path: referencePath('systems', 'raft', 'homework.ts') };
      });
      build.onLoad({ filter: /[.]ts$/ }, ({ path }) => {
        const file = patches.find((patch) => join(solutions ?? '', patch.file) === path)?.file;
        if (file === undefined) return undefined;
        return { contents: applyPatches(readFileSync(path, 'utf8'), file, patches), loader: 'ts' };
      });
    },
  };
}

/**
 * Bundles the programs of a reference system as one script. The paths of patches are relative to `reference/systems`.
 * With `showsState`, the nodes print their state whenever it changes.
 *
 * @throws LabsError when an optional package or a solution is not installed.
 */
export async function bundleSystem(
  module: string,
  patches: readonly SourcePatch[] = [],
  { showsState = false } = {},
): Promise<Bundle> {
  const { build } = await import('esbuild');
  const entry = referencePath('systems', `${module}.ts`);
  const { outputFiles } = await build({
    ...REALM_SCRIPT,
    ...(showsState
      ? { stdin: { contents: entryThatShowsState(entry), resolveDir: packagePath() } }
      : { entryPoints: [entry] }),
    outfile: `${module}.js`,
    sourcemap: false,
    write: false,
    plugins: [sdk, homework(), patchedSources(referencePath('systems'), patches)],
  }).catch((failure: BuildFailure) => {
    throw missingHomework(module, failure) ?? missingPackage(module, failure) ?? failure;
  });
  return { code: outputFiles[0]?.text ?? '', fileName: `${module}.js` };
}

function entryThatShowsState(entry: string): string {
  return `import { showState } from 'labs/programs/show-state';
    import { programs as plain } from ${JSON.stringify(entry)};
    export const programs = showState(plain);`;
}

const MISSING_PACKAGE = 'missing-package';

function missingHomework(module: string, { errors = [] }: BuildFailure): LabsError | undefined {
  if (!errors.some(({ pluginName }) => pluginName === HOMEWORK)) return undefined;
  return new LabsError(MISSING_PACKAGE, `${module} runs on the labs’ reference solutions, which are not installed`, {
    hint: HOW_TO_GET_REFERENCE,
  });
}

function missingPackage(module: string, { errors = [] }: BuildFailure): LabsError | undefined {
  const name = errors.map(({ text }) => /^Could not resolve "([^."][^"]*)"/.exec(text)?.[1]).find(Boolean);
  if (name === undefined) return undefined;
  return new LabsError(MISSING_PACKAGE, `${module} runs on the package ${name}, which is not installed`, {
    hint: 'npm install --include=optional, in the folder of labs, installs it',
  });
}

/**
 * Says that a system is left out because what it runs on is not installed. For systems that nobody has asked for by name.
 *
 * @throws any other error.
 */
export function leaveOut(error: unknown): void {
  if (!(error instanceof LabsError) || ![MISSING_PACKAGE, 'no-reference'].includes(error.code)) throw error;
  console.error(`left out: ${error.message}; ${error.hint}`);
}
