import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { BuildFailure, Plugin } from 'esbuild';
import { LabsError } from '../base/errors.ts';
import { packagePath } from '../base/package-path.ts';
import { referencePath } from '../base/reference-path.ts';
import type { Bundle } from '../harness/nodes/vm-host.ts';
import { patchedSources, type SourcePatch } from '../submission/source-patch.ts';
import { REALM_SCRIPT } from '../submission/typescript/bundle.ts';

/** Finds the SDK by its name, wherever the systems are installed. */
const sdk: Plugin = {
  name: 'labs-sdk',
  setup(build) {
    build.onResolve({ filter: /^labs[/]/ }, ({ path }) => ({
      path: packagePath('src', 'sdk', `${path.slice('labs/'.length)}.ts`),
    }));
  },
};

/** False in the archive for graded courses. */
export function hasHomework(): boolean {
  return existsSync(packagePath('dist', 'homework'));
}

/** Finds what a system takes from the solutions of the labs: compiled, where their source is not installed. */
const homework: Plugin = {
  name: 'labs-homework',
  setup(build) {
    build.onResolve({ filter: /^[.][.][/].*\blabs[/]/ }, ({ path, resolveDir }) => {
      if (existsSync(join(resolveDir, path))) return undefined;
      const solution = path.replace(/^[./]*labs[/]/, '').replace(/[.]ts$/, '.js');
      const compiled = packagePath('dist', 'homework', solution);
      return existsSync(compiled) ? { path: compiled } : { errors: [{ text: `${solution} is not installed` }] };
    });
  },
};

/**
 * Bundles the programs of a reference system as one script. The paths of patches are relative to `reference/systems`.
 * With `showsState`, the nodes print their state whenever it changes.
 *
 * @throws LabsError when an optional package or a compiled solution is not installed.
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
    plugins: [sdk, homework, patchedSources(referencePath('systems'), patches)],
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
  if (!errors.some(({ pluginName }) => pluginName === homework.name)) return undefined;
  return new LabsError(
    MISSING_PACKAGE,
    `${module} runs on our solution of a lab, which the archive for graded courses lacks`,
    {
      hint: 'your lecturer can run it with the full archive',
    },
  );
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
  if (!(error instanceof LabsError) || error.code !== MISSING_PACKAGE) throw error;
  console.error(`left out: ${error.message}; ${error.hint}`);
}
