import { existsSync, lstatSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { buildId } from '../../../base/build-id.ts';
import { foldersAbove } from '../../../base/folders-above.ts';
import { packagePath } from '../../../base/package-path.ts';
import { bundlerPath } from '../../../base/sandbox/bundler-path.ts';
import { ProgramFailed } from '../../../base/sandbox/run-program.ts';
import type { Mount, Sandbox } from '../../../base/sandbox/sandbox.ts';
import { askScript } from '../../../base/sandbox/sandboxed-script.ts';
import { modulePlaces } from '../../../runner/config/module-places.ts';
import { cachedBuild } from '../../../runner/submission/cached-build.ts';
import { LAB_ENTRIES } from '../../../runner/submission/lab-entries.ts';
import { requireLanguage } from '../../../runner/submission/languages.ts';
import { type LabBundle, LoadedSubmission } from '../../../runner/submission/loaded-submission.ts';
import type { SourceRules } from '../../../runner/submission/snapshot.ts';
import type {
  LoadOptions,
  Places,
  Sign,
  Stub,
  Submission,
  SubmissionKind,
} from '../../../runner/submission/submission.ts';
import { unfinishedBuild } from '../../../runner/submission/unfinished-build.ts';
import type { LabEntry } from '../../../testkit/lab-test/lab-entry.ts';
import { type BuildRequest, buildSubmission } from './build.ts';
import type { BuiltBundle } from './bundle.ts';
import { BundleSourceMap } from './bundle-source-map.ts';
import { hiddenSourceNotes } from './hidden-sources.ts';
import { conventionalModule, isStub, reexportedBy, usualPlaces } from './locate.ts';
import { OUR_PACKAGES } from './npm-packages.ts';
import { readTsconfig } from './tsconfig.ts';

/** A bundle and its source map, as JSON. */
const ANSWER_BYTES_MAX = 100_000_000;

const bundleSchema = z.object({
  code: z.string(),
  map: z.string(),
  inputs: z.array(z.string()),
  tried: z.array(z.string()),
});

/**
 * Builds a lab's module of a submission where nothing of this machine is in reach but the submission, the packages that
 * it may import, the SDK and the stubs.
 *
 * @throws LabsError when it does not build, also when it makes the bundler crash or work for ever.
 */
async function buildInSandbox(request: BuildRequest, sandbox: Sandbox): Promise<BuiltBundle> {
  const bundler = bundlerPath();
  const script = {
    name: 'sandboxed-build.cjs',
    mounts: [
      ...mountsOf(request),
      ...readable(packagePath('src', 'sdk'), packagePath('templates', 'workspace'), bundler),
    ],
    environment: { ESBUILD_BINARY_PATH: bundler },
    answerBytes: ANSWER_BYTES_MAX,
  };
  return askScript(sandbox, script, request, bundleSchema).catch((error: unknown) => {
    throw error instanceof ProgramFailed ? unfinishedBuild('bundler', error) : error;
  });
}

/** Everything that a build may see: the folders with code, and the course's packages in grading, or else those above. */
function mountsOf({ folder, substitutes, grading }: BuildRequest): Mount[] {
  const folders = [folder, ...substitutes.map(([, other]) => other)];
  const packages = [...new Set(grading ? [grading.packages ?? []].flat() : folders.flatMap(foldersAbove))]
    .map((each) => join(each, 'node_modules'))
    .filter((path) => existsSync(path))
    .sort((a, b) => a.length - b.length);
  const own = folders.map((each) => join(each, 'node_modules'));
  return [
    ...readable(...packages),
    ...hidden(packages),
    // Over what is hidden: a reference is a submission as well.
    ...readable(...folders),
    ...hidden(own),
  ];
}

function readable(...paths: string[]): Mount[] {
  return paths.map((path) => ({ path, as: 'readable' }));
}

/** Links need no hiding: what they lead to is not there. */
function hidden(packageFolders: readonly string[]): Mount[] {
  return packageFolders
    .flatMap((folder) => OUR_PACKAGES.map((name) => join(folder, name)))
    .filter((path) => lstatSync(path, { throwIfNoEntry: false })?.isDirectory())
    .map((path) => ({ path, as: 'empty' }));
}

/** The beginning of the names of a later part's tests → its first method, with a body as in the stub. */
const EMPTY_METHODS: Readonly<Record<string, RegExp>> = {
  'raft/log/': /^[ \t]*(start)\([^()]+\)[^{}()]*\{\s*return \{\s*index: -1,[^{}]*\};?\s*\}/m,
  'raft/snapshots/': /^[ \t]*(snapshot)\([^()]+\)[^{}()]*\{\s*\}/m,
};

export const SCRIPT_SOURCE_RULES: SourceRules = { names: /\.([cm]?[jt]sx?|json)$/ };

export const MODULES: SubmissionKind = {
  signsOf: (labs) => labs.flatMap(({ name }) => usualPlaces(name).map((place): Sign => [place, name])),
  find(folder, places) {
    const { entries = {}, labs = LAB_ENTRIES } = places;
    const hasModule = labs.some(
      ({ name }) => entries[name] !== undefined || conventionalModule(folder, name) !== undefined,
    );
    return hasModule ? new TypeScriptSubmission(folder, places) : undefined;
  },
};

/** A folder with one module per lab. */
export class TypeScriptSubmission implements Submission {
  readonly language = 'TypeScript';
  readonly sources = SCRIPT_SOURCE_RULES;
  readonly courseId = undefined;
  readonly slowness = 1;
  readonly goVersion = undefined;
  readonly folder: string;
  readonly #places: Places;

  constructor(folder: string, places: Places) {
    this.folder = folder;
    this.#places = places;
  }

  partsIn(): string[] {
    return ['all'];
  }

  stubOf({ name, stubs }: LabEntry): Stub | undefined {
    const { entries: given = {}, isHandedIn } = this.#places;
    const { folder, entries } = isHandedIn ? modulePlaces(this.folder, given) : { folder: this.folder, entries: given };
    const path = entries[name] === undefined ? conventionalModule(folder, name, stubs) : undefined;
    if (path === undefined || !isStub(path, { name, stubs })) return undefined;
    const reexported = reexportedBy(path);
    return { path, ...(reexported.length > 0 && { reexported }) };
  }

  partStubOf({ name, entry }: { name: string; entry: LabEntry }): Stub | undefined {
    const path = conventionalModule(this.folder, entry.name);
    return path === undefined || this.#places.entries?.[entry.name] !== undefined ? undefined : partStub(path, name);
  }

  changedAtMs({ name }: LabEntry): number {
    const path = conventionalModule(this.folder, name);
    return path === undefined ? 0 : statSync(path).mtimeMs;
  }

  notesOn({ name }: LabEntry): string[] {
    const named = this.#places.entries?.[name];
    const path = named === undefined ? conventionalModule(this.folder, name) : join(this.folder, named);
    return path === undefined ? [] : [...readTsconfig(path, this.folder).notes, ...hiddenSourceNotes(this.folder)];
  }

  movedTo(there: (path: string) => string): Submission {
    return new TypeScriptSubmission(there(this.folder), this.#places);
  }

  async load(
    labs: readonly LabEntry[],
    {
      substitutes = new Map(),
      patches = [],
      probed,
      grading,
      showFrom = process.cwd(),
      sandbox,
      isAnew = false,
    }: LoadOptions = {},
  ): Promise<LoadedSubmission> {
    const { entries = {}, isHandedIn = false } = this.#places;
    const bundles = new Map<string, LabBundle>();
    for (const entry of labs) {
      requireLanguage(entry, 'typescript');
      const request = {
        folder: this.folder,
        entry,
        entries,
        isHandedIn,
        substitutes: [...substitutes],
        patches,
        probed,
        grading,
      };
      const settings = [buildId(), packagePath(), request, sandbox !== undefined];
      const bundle = await cachedBuild({ family: 'bundle', extension: '.js', settings }, isAnew, () =>
        sandbox === undefined ? buildSubmission(request) : buildInSandbox(request, sandbox),
      );
      bundles.set(entry.name, { ...bundle, ...mapsOf(bundle.map, showFrom) });
    }
    return new LoadedSubmission(this.folder, labs, bundles);
  }
}

function mapsOf(map: string, showFrom: string): Pick<LabBundle, 'map' | 'readMap' | 'mapsAtHome'> {
  return {
    map,
    readMap: () => new BundleSourceMap(map, showFrom),
    mapsAtHome(home, from) {
      const parsed = JSON.parse(map) as { sources: string[] };
      return mapsOf(JSON.stringify({ ...parsed, sources: parsed.sources.map((path) => home(path)) }), from);
    },
  };
}

/** The place to start in a later part of a lab, if the module shows that the part is not begun. */
function partStub(path: string, test: string): Stub | undefined {
  if (!/^(raft|kvraft\/snapshots)\//.test(test)) return undefined;
  const source = readFileSync(path, 'utf8').replaceAll(/^[ \t]*\/\/.*/gm, '');
  // Any other file but Raft's may take the snapshots.
  if (test.startsWith('kvraft/'))
    return /maxRaftState|snapshot|['"]\.\.?\/(?!raft(\.[jt]s)?['"])/i.test(source)
      ? undefined
      : { path, unused: 'env.maxRaftState' };
  // Another file may use the persister.
  if (test.startsWith('raft/persistence/'))
    return /persister|['"]\.\.?\//.test(source) ? undefined : { path, unused: 'env.persister' };
  const [, pattern] = Object.entries(EMPTY_METHODS).find(([start]) => test.startsWith(start)) ?? [];
  const match = pattern?.exec(source);
  const name = match?.[1];
  // A subclass may replace the method.
  if (name === undefined || source.split(new RegExp(String.raw`(?<![.\w])${name}\([^)]`)).length > 2) return undefined;
  return { path, function: { name: `${name}()`, line: source.slice(0, match?.index).split('\n').length } };
}
