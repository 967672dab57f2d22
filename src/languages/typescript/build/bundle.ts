import { readFileSync, statSync } from 'node:fs';
import { basename, dirname, extname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { unescape as unescapeUrl } from 'node:querystring';
import type { BuildFailure, BuildResult, Loader, Message, Metafile, OnLoadResult, Plugin } from 'esbuild';
import { known } from '../../../base/assert.ts';
import { LabsError } from '../../../base/errors.ts';
import { foldersAbove } from '../../../base/folders-above.ts';
import { brokenInstallation } from '../../../base/machine-trouble.ts';
import { packagePath } from '../../../base/package-path.ts';
import { realPath } from '../../../base/paths.ts';
import { INPUT_BYTES_MAX, TOO_DEEP, tooDeepAt } from '../../../base/read-input.ts';
import { BUNDLE_NAME } from '../../../harness/nodes/bundle.ts';
import { FIRST_ES_MODULE } from '../../../harness/realm/node-modules.ts';
import { REALM_SCRIPT } from '../../../harness/realm/realm-script.ts';
import type { BuildPaths } from '../../../runner/submission/cached-build.ts';
import { requireOrdinaryFiles } from '../../../runner/submission/ordinary-files.ts';
import { type ProbedFile, withProbes } from '../../../runner/submission/probed-file.ts';
import { applyPatches, type SourcePatch } from '../../../runner/submission/source-patch.ts';
import { showPlace } from '../../../runner/submission/stack-map.ts';
import { unfinishedBuild } from '../../../runner/submission/unfinished-build.ts';
import type { LabEntry } from '../../../testkit/lab-test/lab-entry.ts';
import { asAbsentMember, buildError, describeError, OUR_FILE, refuse, unofferedPackages } from './build-error.ts';
import type { BundleRequest } from './bundle-request.ts';
import { withClassNames } from './class-names.ts';
import { withDisposableTimers } from './disposable-timers.ts';
import { importRules } from './import-rules.ts';
import { locateEntry } from './locate.ts';
import { REQUIRE_MARKS, withMainModule } from './main-module.ts';
import { absentCalls } from './node-imports.ts';
import { PackageLookup } from './npm-packages.ts';
import { OBSERVED_RAFT } from './observed-raft.ts';
import { asStandalone, STANDALONE_OPENING } from './standalone-script.ts';
import { aliasedPlaces, readTsconfig, type Tsconfig } from './tsconfig.ts';

/** A submission's module for one lab, as one script. */
export interface BuiltBundle extends BuildPaths {
  /** A script whose value is a function that returns the record of programs. */
  code: string;
  /** Source map of `code`, JSON; its sources are absolute paths. */
  map: string;
}

/** A lab's code may read `process.env` without loading `process`. The footer also ends the strict function. */
const OF_LAB = {
  define: { ...REALM_SCRIPT.define, ...REQUIRE_MARKS, 'process.env': 'labsScope.env' },
  footer: { js: `})(); ${REALM_SCRIPT.footer.js}` },
};

/**
 * Bundles a lab's module with the SDK and the lab's glue.
 *
 * @throws LabsError with file, line and excerpt when the code does not compile, imports what it may not, or does not
 * export what the lab needs.
 */
export async function bundleSubmission(request: BundleRequest): Promise<BuiltBundle> {
  requireOrdinaryFiles(request.root);
  const esbuild = await import('esbuild');
  const outfile = join(request.root, BUNDLE_NAME);
  const { top, grading } = request;
  const lookup = new PackageLookup(top ?? request.root, grading?.packages);
  const tsconfig = readTsconfig(request.entryPath, request.root, { top, grading: grading && { ...grading, lookup } });
  const { resolving, inputs: settingsFiles } = tsconfig;
  let result: BuildResult<{ write: false; metafile: true }>;
  try {
    const options = {
      stdin: { contents: glue(request), resolveDir: dirname(request.entryPath), sourcefile: 'labs-glue.js' },
      absWorkingDir: request.root,
      outfile,
      ...REALM_SCRIPT,
      ...(!request.entry.standalone && OF_LAB),
      tsconfigRaw: { compilerOptions: { ...REALM_SCRIPT.tsconfigRaw.compilerOptions, ...resolving } },
      plugins: [
        importRules(request, tsconfig, lookup),
        sourceFiles(request.root, request.patches ?? [], request.probed),
      ],
    };
    result = await esbuild.build(request.entry.standalone ? asStandalone(options, request.entryPath) : options);
  } catch (error) {
    if (/^The service (was stopped|is no longer running)/.test((error as Error).message)) {
      // The next build starts a new one.
      await esbuild.stop();
      throw unfinishedBuild('bundler', { fault: 'limit', message: 'crashed while reading the code' });
    }
    throw explainFailure(error as BuildFailure, request);
  }
  const [lacking] = result.warnings.flatMap((warning) => missingExport(warning, request) ?? []);
  if (lacking !== undefined) throw lacking;
  const text = (end: string) =>
    known(
      result.outputFiles.find(({ path }) => path.endsWith(end)),
      `output ${end}`,
    ).text;
  const [code, map] = [text(BUNDLE_NAME), absoluteSources(text('.map'), dirname(outfile))];
  const absent = [
    ...result.warnings.filter(asAbsentMember).map((warning) => describeError(warning, request.root)),
    ...absentCalls(code, map).map(({ advice, ...place }) => ({
      text: `${showPlace(place)}: ${place.text}\n  ${advice}`,
      place,
    })),
  ];
  if (absent.length > 0) throw buildError(absent);
  const { standalone } = request.entry;
  const strict = withStrictModules(code, result.metafile, standalone ? STANDALONE_OPENING : 'return (() => {');
  const started = withMainModule(strict, map, standalone && realPath(request.entryPath));
  return {
    code: await withClassNames(withDisposableTimers(started), map),
    map,
    inputs: Object.keys(result.metafile.inputs)
      .filter((input) => !/^labs-(glue\.js$|[\w-]+:)/.test(input))
      .map((input) => resolve(request.root, input))
      .sort(),
    tried: [...settingsFiles, ...triedPaths(result.metafile, request.root, resolving)],
  };
}

/** Files in a module's folder, or above it, that can change what an import means. */
const SETTINGS_FILES = ['package.json', 'tsconfig.json', 'jsconfig.json', '.pnp.cjs', '.pnp.js', '.pnp.data.json'];

/**
 * The paths at which a change could give an import another meaning. esbuild does not say which names it has tried, so these
 * are the folders in which it has looked: a new `step.ts` wins over `step/index.ts`.
 */
function triedPaths({ inputs }: Metafile, root: string, resolving: Tsconfig['resolving']): string[] {
  const tried = Object.entries(inputs).flatMap(([input, { imports }]) => {
    const file = resolve(root, input.replace(`${OBSERVED_RAFT}:`, ''));
    const above = foldersAbove(file);
    const targets = imports.flatMap(({ path, original = path }) =>
      original.startsWith('.') || isAbsolute(original)
        ? resolve(dirname(file), original)
        : [
            ...aliasedPlaces(resolving, original),
            ...above.flatMap((folder) => ['', original].map((name) => join(folder, 'node_modules', name))),
          ],
    );
    const passed = above.filter((folder) => folder.startsWith(root) || folder.split(sep).includes('node_modules'));
    return [
      ...passed,
      ...targets.flatMap((target) => (basename(target) === 'node_modules' ? target : [target, dirname(target)])),
      ...targets.map((target) => join(target, 'package.json')),
      ...above.flatMap((folder) => SETTINGS_FILES.map((name) => join(folder, name))),
    ];
  });
  return [...new Set(tried)];
}

function glue(request: BundleRequest): string {
  const modules = modulesOf(request);
  const programs = modules.flatMap(({ entry }) => Object.entries(entry.programs));
  const imports = programs.map(
    ([, { module, factory }]) =>
      `import { ${factory} } from ${JSON.stringify(packagePath('src', 'sdk', 'programs', `${module}.ts`))};`,
  );
  const exported = modules.flatMap(({ entry }) => entry.exports);
  return [
    ...new Set(imports),
    ...modules.map(({ entry, path }) => `import { ${entry.exports.join(', ')} } from ${JSON.stringify(path)};`),
    `const submission = { ${exported.join(', ')} };`,
    ...exported.map(
      (name) =>
        `if (typeof ${name} !== 'function') throw new TypeError('the export ${name} is not a function but ' + typeof ${name});`,
    ),
    `export const programs = { ${programs.map(([name, { factory }]) => `${name}: ${factory}(submission)`).join(', ')} };`,
  ].join('\n');
}

/** The lab's own module and those of its companions that have nodes. */
function modulesOf({
  entry,
  entryPath,
  root,
  companionPaths = {},
}: BundleRequest): { entry: LabEntry; path: string }[] {
  const companions = (entry.companions ?? []).filter(({ programs }) => Object.keys(programs).length > 0);
  return [
    { entry, path: entryPath },
    ...companions.map((companion) => ({
      entry: companion,
      path: companionPaths[companion.name] ?? locateEntry(root, companion, undefined),
    })),
  ];
}

function absoluteSources(mapText: string, folder: string): string {
  const map = JSON.parse(mapText) as { sources: string[] };
  // Sources are URLs, in which other scripts than ASCII are encoded. A percent sign may also stand for itself.
  map.sources = map.sources.map((source) => resolve(folder, unescapeUrl(source)));
  return JSON.stringify(map);
}

function explainFailure(failure: BuildFailure, request: BundleRequest): unknown {
  const [first] = failure.errors ?? [];
  if (first === undefined) return failure;
  const ours = failure.errors.find(({ detail }) => detail === OUR_FILE);
  if (ours !== undefined) return brokenInstallation(ours.text);
  return (
    missingExport(first, request) ??
    unofferedPackages(failure.errors) ??
    buildError(failure.errors.map((error) => describeError(error, request.root)))
  );
}

/** For a file without any export, such as an empty one, esbuild only warns. Undefined for a message about anything else. */
function missingExport({ text, location }: Message, request: BundleRequest): LabsError | undefined {
  const [, missing] = /^(?:No matching export in ".*" for import|Import) "(\w+)"/.exec(text) ?? [];
  if (missing === undefined || location?.file !== 'labs-glue.js') return undefined;
  const lacking = modulesOf(request).find(({ entry }) => entry.exports.includes(missing));
  const { entry, path } = known(lacking, `lab that needs ${missing}`);
  return new LabsError('missing-export', `${path} does not export ${missing}`, {
    hint: `lab '${entry.name}' needs: ${entry.exports.map((name) => `export function ${name}(env) { … }`).join('; ')}`,
    places: [{ file: path, line: 1, column: 1 }],
  });
}

/**
 * Makes the ES modules of a bundle strict, as they are in Node. CommonJS may rely on sloppy mode. esbuild puts the functions
 * that it makes of such modules first, so the rest of the bundle becomes one strict function. No line moves, and so the source
 * map still holds.
 *
 * @param opening the beginning of that function, which the bundle's footer ends.
 */
function withStrictModules(code: string, { inputs }: Metafile, opening: string): string {
  const at = known(FIRST_ES_MODULE.exec(code) ?? undefined, 'first module of the bundle').index;
  const modules = code.slice(at);
  // A script that exports nothing gets no function of its own, even if it calls `require`.
  const hasScript = Object.entries(inputs).some(
    ([path, { format }]) => format === undefined && /\.[jt]sx?$/.test(path) && modules.includes(`// ${path}\n`),
  );
  return `${code.slice(0, at)}${opening} ${hasScript ? '' : '"use strict";'}${modules}`;
}

const SOURCE_BYTES_MAX = INPUT_BYTES_MAX['source file'];

const LOADERS: Readonly<Record<string, Loader>> = {
  '.ts': 'ts',
  '.mts': 'ts',
  '.cts': 'ts',
  '.tsx': 'tsx',
  '.js': 'js',
  '.mjs': 'js',
  '.cjs': 'js',
  '.jsx': 'jsx',
  '.json': 'json',
  '.txt': 'text',
};

/** A comment that names a source map. The bundler would read that file, wherever it is. */
const MAP_COMMENT = /([/][/*][#@][ \t]*sourceMappingURL)=/g;

/**
 * Reads the files of a submission for the bundler, with their patches: ordinary files of code or data, of a bounded size,
 * and no source maps but our own.
 */
export function sourceFiles(root: string, patches: readonly SourcePatch[], probed: readonly ProbedFile[] = []): Plugin {
  const patched = new Map(patches.map(({ file }) => [join(root, file), file]));
  return {
    name: 'labs-source-files',
    setup(build) {
      build.onLoad({ filter: /.*/, namespace: 'file' }, ({ path }): OnLoadResult => {
        const loader = LOADERS[extname(path)];
        if (loader === undefined) {
          return refuse(`${relative(root, path)} is not code`, `modules end in ${Object.keys(LOADERS).join(', ')}`);
        }
        const { size } = statSync(path);
        if (size > SOURCE_BYTES_MAX) {
          return refuse(
            `${relative(root, path)} is ${size} bytes long`,
            `a module of a submission has at most ${SOURCE_BYTES_MAX}`,
          );
        }
        const text = readFileSync(path, 'utf8');
        const source = (withProbes(text, probed) ?? text).replace(MAP_COMMENT, '$1 ');
        // The brackets in the regular expressions of a large package may add up.
        const deep = loader === 'text' || path.includes('node_modules') ? undefined : tooDeepAt(source);
        if (deep !== undefined) {
          const location = { file: relative(root, path), line: deep.line, column: deep.column - 1 };
          return { errors: [{ text: TOO_DEEP, location }] };
        }
        const file = patched.get(path);
        return { contents: file === undefined ? source : applyPatches(source, file, patches), loader };
      });
    },
  };
}
