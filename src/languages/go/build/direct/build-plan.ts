import { resolve } from 'node:path';
import { known } from '../../../../base/assert.ts';
import { isOutside } from '../../../../base/paths.ts';
import { digestOf } from '../../../../runner/submission/cache.ts';
import type { ListedPackage } from '../go-test/go-list.ts';

/** What the `go` command did in its last build of a binary. */
export interface BuildPlan {
  /** Import path → archive, for Go's library. All archives are in Go's cache, and are named after their content. */
  library: Record<string, string>;
  /** The other packages, each after those that it imports. The last one has the function `main`. */
  packages: PlannedPackage[];
  defaultGodebug: string;
  /** The text behind `debug.ReadBuildInfo`, in hexadecimal. */
  buildInfo: string;
}

export interface PlannedPackage {
  /** The import path. A package that is compiled for a test has a suffix: `raft [raft.test]`. */
  id: string;
  folder: string;
  files: string[];
  /** Ids. */
  imports: string[];
  /** Absent for a program that is a single file. */
  module: { Path: string; GoVersion: string } | undefined;
  archive: string;
  /** The {@link sourceDigest} of the files from which Go made the archive. */
  sources: string;
}

/** Path in the module → the prepared text that the compiler reads. */
export type PreparedTexts = ReadonlyMap<string, string>;

/** The further flags with which `go list` tells all that a plan needs. */
export const PLAN_FLAGS = ['-export', '-json=ImportPath,Imports,Module,Export,DefaultGODEBUG,Error'];

/** The bytes around the build information in a binary (`cmd/go/internal/modload/build.go`). */
const INFO_START = '3077af0c9274080241e1c107e6d618e6';
const INFO_END = 'f932433186182072008242104116d8f2';
/** The language of a `go.mod` that names none. */
const DEFAULT_LANGUAGE = '1.16';

interface Made {
  binary: Buffer;
  texts: PreparedTexts;
  moduleCache: string;
}

/** Undefined unless each package is in Go's library, is a downloaded module that cannot change, or has only prepared files. */
export function planOf(listed: readonly ListedPackage[], { binary, texts, moduleCache }: Made): BuildPlan | undefined {
  if (listed.some((each) => each.Error || each.CgoFiles || (!each.Export && each.ImportPath !== 'unsafe')))
    return undefined;
  const packages = listed.filter(({ Standard }) => !Standard).map((each) => plannedPackage(each, texts));
  const downloaded = packages.filter(({ folder }) => !isOutside(moduleCache, folder));
  const own = packages.filter((each) => !downloaded.includes(each));
  const isPrepared = own.every(({ files }) => files.every((path) => texts.has(path) || isTestMain(path)));
  const importsOwn = downloaded.some(({ imports }) => own.some(({ id }) => imports.includes(id)));
  if (!isPrepared || importsOwn) return undefined;
  const start = binary.indexOf(INFO_START, 0, 'hex');
  return {
    library: Object.fromEntries(
      listed.flatMap((each) => (each.Standard && each.Export ? [[each.ImportPath, each.Export]] : [])),
    ),
    packages,
    defaultGodebug: listed.at(-1)?.DefaultGODEBUG ?? '',
    buildInfo: start < 0 ? '' : binary.toString('hex', start, binary.indexOf(INFO_END, start, 'hex')) + INFO_END,
  };
}

function plannedPackage(listed: ListedPackage, texts: PreparedTexts): PlannedPackage {
  const { GoFiles = [], Imports = [], Module } = listed;
  const folder = known(listed.Dir, 'folder of a package');
  const files = GoFiles.map((name) => resolve(folder, name));
  return {
    id: known(listed.ImportPath, 'import path of a package'),
    folder,
    files,
    imports: Imports.filter((id) => id !== 'unsafe'),
    module: Module && { Path: Module.Path, GoVersion: Module.GoVersion ?? DEFAULT_LANGUAGE },
    archive: known(listed.Export, 'archive of a package'),
    sources: sourceDigest(files, texts),
  };
}

/** The path of a file that is not prepared has its module's version or its own hash in it. */
export function sourceDigest(files: readonly string[], texts: PreparedTexts): string {
  return digestOf(...files.flatMap((path) => [path, texts.get(path) ?? '']));
}

/** Go writes the `main` of a test binary into its cache, under a name without an extension. */
export function isTestMain(path: string): boolean {
  return !path.endsWith('.go');
}

export function importPathOf(id: string): string {
  return id.replace(/ .*/, '');
}

/** The packages in the binary. Go also lists the tested package without its tests. */
export function linkedPackages({ packages }: BuildPlan): PlannedPackage[] {
  return packages.filter(({ id }) => !packages.some((other) => other.id.startsWith(`${id} [`)));
}
