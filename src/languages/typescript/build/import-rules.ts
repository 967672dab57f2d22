import { existsSync, realpathSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import type { ImportKind, Message, OnResolveResult, Plugin, ResolveResult } from 'esbuild';
import { known } from '../../../base/assert.ts';
import { orElse } from '../../../base/or-else.ts';
import { packagePath } from '../../../base/package-path.ts';
import { isInPackage } from '../../../base/paths.ts';
import { findReference } from '../../../base/reference-path.ts';
import type { NodeModuleName } from '../../../harness/realm/node-modules.ts';
import { readSettings } from '../../../runner/config/read-settings.ts';
import { inCaseOfDisk } from '../../../runner/submission/file-at.ts';
import { LAB_ENTRIES } from '../../../runner/submission/lab-entries.ts';
import { OUR_FILE, refuse, UNOFFERED_PACKAGE } from './build-error.ts';
import type { BundleRequest } from './bundle-request.ts';
import { conventionalModule } from './locate.ts';
import {
  adviceOnAbsentModule,
  IMPORTED_NODE,
  nodeModuleCalled,
  nodeModuleSource,
  REQUIRED_NODE,
} from './node-imports.ts';
import { type PackageLookup, packageOf } from './npm-packages.ts';
import { OBSERVED_RAFT, observedRaft } from './observed-raft.ts';
import { aliasedPlaces, type Tsconfig } from './tsconfig.ts';

const SDK = packagePath('src', 'sdk');
/** The modules of the SDK, which have the names of our labs. `lab` serves all labs of lecturers. */
const SDK_MODULES = [...LAB_ENTRIES.map(({ name }) => name), 'lab'];

/**
 * Rules for the imports of a submission. Allowed are its own files, the SDK (`labs/…`), the simulated modules of Node, and
 * npm packages. Its own files are those inside its folder, wherever links lead.
 */
export function importRules(request: BundleRequest, tsconfig: Tsconfig, lookup: PackageLookup): Plugin {
  const { paths } = tsconfig.resolving;
  const { root, grading } = request;
  const packages = grading?.packages;
  const redirects = Object.values(request.replacements);
  const observedPath = request.entry.observesRaft ? realpathOf(raftPath(request)) : undefined;
  const allowedFolders = [root, SDK, ...redirects.map(({ to }) => dirname(to))].map(realpathOf);
  const gradedFolders = [request.top ?? root, ...(packages ? [join(packages, 'node_modules')] : [])].map(realpathOf);
  /** In grading, a package that happens to lie above the code does not exist. */
  const isUnoffered = (path: string) =>
    grading !== undefined &&
    isAbsolute(path) &&
    isInPackage(path) &&
    ![...gradedFolders, ...allowedFolders].some((folder) => isInside(folder, realpathOf(path)));
  return {
    name: 'labs-import-rules',
    setup(build) {
      const admitted = new Set<string>();
      const admit = <T extends OnResolveResult>(result: T): T => {
        if (result.path) admitted.add(result.path);
        return result;
      };
      // Our glue is the only importer that nothing has imported.
      const isOurs = (importer: string) => !admitted.has(importer) || isInside(realpathOf(SDK), realpathOf(importer));

      build.onResolve({ filter: /^labs(\/|$)/ }, ({ path }) => admit(resolveSdk(path, request.entry)));

      // For a pattern, `require('./' + name)`, esbuild takes every file that fits, and asks nobody where they lie.
      build.onLoad({ filter: /.*/, namespace: 'file' }, ({ path }) =>
        admitted.has(path)
          ? undefined
          : refuse(`${relative(root, path)} is not imported by its name`, 'name each file in an import statement'),
      );

      build.onLoad({ filter: /.*/, namespace: OBSERVED_RAFT }, ({ path }) => observedRaft(path, build));

      for (const namespace of [IMPORTED_NODE, REQUIRED_NODE])
        build.onLoad({ filter: /.*/, namespace }, ({ path }) => nodeModuleSource(path as NodeModuleName, namespace));

      build.onResolve(
        { filter: /.*/ },
        async ({ path, kind, importer, resolveDir, pluginData, namespace }): Promise<OnResolveResult | undefined> => {
          if (pluginData === 'labs') return undefined;
          if (namespace === OBSERVED_RAFT) return admit({ path });
          if (kind === 'dynamic-import') {
            return refuse(
              `import() of '${path}' is not possible in a submission`,
              'use an import statement at the top of the file',
            );
          }
          const name = packageOf(path);
          const declared = isWay(path) ? undefined : lookup.declaredRange(name, importer);
          const isOwnImport = !isWay(path) && !isInPackage(importer);
          const mayBeOwn = isOwnImport && !isBuiltin(path);
          const own = mayBeOwn ? lookup.ownFolder(name, declared) : undefined;
          const offered = packages && isOwnImport && own === undefined && lookup.offeredAs(name, declared);
          const ask = async (asked: string, from = resolveDir): Promise<ResolveResult> => {
            const found = await build.resolve(asked, { kind, importer, resolveDir: from, pluginData: 'labs' });
            if (!isUnoffered(found.path)) return found;
            return { ...found, path: '', errors: [{ text: `Could not resolve "${asked}"` } as Message] };
          };
          const inner = path.slice(name.length);
          const places = isWay(path)
            ? [resolve(resolveDir, path)]
            : mayBeOwn
              ? aliasedPlaces(tsconfig.resolving, path)
              : [];
          const first = await (offered ? ask(offered + inner, packages) : ask(path));
          // The course's packages lie above the code, and must not replace the student's own.
          const isReplaced = grading && own !== undefined && isInPackage(first.path);
          const resolved = await firstFound([
            ...(isReplaced ? [] : [async () => first]),
            // A package with "exports" can import itself by its name.
            ...(own === undefined ? [] : [() => (hasExports(own) ? ask(path, own) : ask(own + inner))]),
            ...places.map((place) => () => ask(inCaseOfDisk(place))),
          ]);
          if (path.startsWith('node:') || isBuiltin(path)) {
            // A package may say that it does without the module in a browser: esbuild then puts an empty one in its place.
            if (resolved.errors.length === 0 && resolved.path === path) return undefined;
            // A package of the same name, such as `events`, counts only if it was asked for, and not if it happens to be installed.
            const isStray = resolved.path.includes(join(sep, 'node_modules', path, sep)) && declared === undefined;
            if (resolved.errors.length > 0 || !isAbsolute(resolved.path) || isStray) return resolveNode(path, kind);
          }
          const isOtherVersion =
            packages && !isInPackage(importer) && resolved.path.startsWith(join(packages, 'node_modules', sep));
          const isAbsent = resolved.errors.length > 0 || isOtherVersion;
          if (grading && (declared ?? own) !== undefined && !offered && isAbsent) {
            const notes = lookup.offeredVersions(name).map((text) => ({ text }));
            return { errors: [{ text: `${name}@${declared ?? 'workspace:*'}`, notes, detail: UNOFFERED_PACKAGE }] };
          }
          if (resolved.errors.length > 0 || resolved.path === '') {
            // In a sandbox there is nothing outside: that says what is wrong better than "not found".
            const place = resolve(resolveDir, path);
            const isOutside = isWay(path) && !allowedFolders.some((folder) => isInside(folder, place));
            if (isOutside) return refuseOutside(path);
            if (isInside(SDK, place) && isOurs(importer)) return lacksOurs(place);
            // The "paths" of a base that the course lacks may have led to this module.
            if (isOwnImport && tsconfig.unoffered.length > 0)
              return { errors: tsconfig.unoffered.map((text) => ({ text, detail: UNOFFERED_PACKAGE })) };
            if (/^[./#]/.test(path) || resolved.errors.length === 0) return resolved;
            const aliased = aliasedPlaces({ paths }, path).map((each) => relative(root, each));
            return refuse(`Could not resolve "${path}"`, adviceOnImport(path, aliased));
          }
          const redirect = redirects.find(({ from }) => resolved.path === from);
          const realPath = realpathOf(redirect?.to ?? resolved.path);
          if (realPath === observedPath) return { path: realPath, namespace: OBSERVED_RAFT };
          if (redirect !== undefined) return admit({ path: redirect.to });
          const isOwn = allowedFolders.some((folder) => isInside(folder, realPath));
          // By its name, or from inside another one: not by a way that leads into anybody's `node_modules`.
          const isPackage =
            isInPackage(realPath) && !isAnswer(realPath) && (!isWay(path) || isInPackage(realpathOf(importer)));
          return isOwn || isPackage ? admit(resolved) : refuseOutside(path);
        },
      );
    },
  };
}

function lacksOurs(file: string): OnResolveResult {
  return { errors: [{ text: `${file} is missing`, detail: OUR_FILE }] };
}

function hasExports(folder: string): boolean {
  return readSettings(join(folder, 'package.json'))?.exports !== undefined;
}

/** The result of the first attempt that finds a module, or else that of the first attempt. */
async function firstFound(attempts: readonly (() => Promise<ResolveResult>)[]): Promise<ResolveResult> {
  let failed: ResolveResult | undefined;
  for (const attempt of attempts) {
    const result = await attempt();
    // The bundler finds a file whatever the case of its name, but answers with the name that it was asked for.
    if (result.errors.length === 0)
      return isAbsolute(result.path) ? { ...result, path: inCaseOfDisk(result.path) } : result;
    failed ??= result;
  }
  return known(failed, 'attempt to resolve an import');
}

/** The Raft below the lab's service, as far as it can be told. */
function raftPath({ root, replacements, companionPaths }: BundleRequest): string {
  return replacements.raft?.to ?? companionPaths?.raft ?? conventionalModule(root, 'raft') ?? '';
}

/** An import of types is gone before the bundler sees it. @param lab the one that is being built. */
function resolveSdk(path: string, lab: BundleRequest['entry']): OnResolveResult {
  const name = path.slice('labs/'.length);
  const file = join(SDK, `${name}.ts`);
  if (SDK_MODULES.includes(name)) return existsSync(file) ? { path: file } : lacksOurs(file);
  const offered = lab.standalone ? SDK_MODULES : [...new Set([...SDK_MODULES, lab.name])];
  if (offered.includes(name)) {
    const advice = 'import them with `import type`, and copy a constant or a function into your own files';
    return refuse(`'${path}' has only types, but this import needs a value`, advice);
  }
  return refuse(`there is no '${path}'`, `the SDK has ${offered.map((module) => `labs/${module}`).join(', ')}`);
}

function resolveNode(path: string, kind: ImportKind): OnResolveResult {
  const name = nodeModuleCalled(path);
  if (name !== undefined) return { path: name, namespace: kind === 'require-call' ? REQUIRED_NODE : IMPORTED_NODE };
  return refuse(`'${path}' is a part of Node that a simulated server does not have`, adviceOnAbsentModule(path));
}

/** For a package that is missing, esbuild recommends an option of its own, which nobody can set here. */
function adviceOnImport(path: string, aliased: readonly string[]): string {
  if (/^(jsr|https?):/.test(path))
    return 'nothing is downloaded for an import: copy the module into your folder, and import that file';
  if (aliased.length > 0) return `"paths" in tsconfig.json leads to ${aliased.join(' or ')}, where there is no module`;
  if (/^(@\/|[~$])/.test(path)) return 'map this name to a folder of your code, with "paths" in tsconfig.json';
  return 'this package is missing: install it with `npm install`, so that your package.json lists it';
}

function refuseOutside(path: string): OnResolveResult {
  return refuse(`'${path}' lies outside the submission's folder`, 'a submission may import only its own files');
}

/** In the package with the solutions, which staff have installed? */
function isAnswer(path: string): boolean {
  const reference = findReference();
  return reference !== undefined && isInside(realpathOf(reference), path);
}

/** Relative or absolute, also behind a package's name. */
function isWay(path: string): boolean {
  return isAbsolute(path) || path.split('/').some((name) => name === '.' || name === '..');
}

function isInside(folder: string, path: string): boolean {
  const way = relative(folder, path);
  return !way.startsWith('..') && !isAbsolute(way);
}

function realpathOf(path: string): string {
  return orElse(() => realpathSync(path), path);
}
