import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { realPath } from '../../../base/paths.ts';
import type { Course } from '../../../labs/courses/course.ts';
import { entryCalled, LAB_ENTRIES } from '../../../runner/submission/lab-entries.ts';
import type { HandoutPackage } from '../../../testkit/lab-test/lab-entry.ts';
import { partOf } from '../../../testkit/lab-test/lab-test.ts';
import type { MachineName } from '../../../testkit/lab-test/original.ts';

/** The five kinds of Go build. */
export type GoTarget = LabTree | OwnLabTarget | StandaloneTarget | GoTestTarget | OriginalsTarget;

/** The builds that keep the module's own tester. */
export type TestTarget = GoTestTarget | OriginalsTarget;

export interface GoModule {
  /** The folder of the packages, absolute. */
  root: string;
  /** The folder with `go.mod`: the root, or the one above. Handouts until 2020 have none, and the root is meant. */
  moduleFolder: string;
  /** Name → folder of the submission's other modules, from `go.work` and `replace` lines. */
  localModules?: Readonly<Record<string, string>>;
}

/** A folder with the layout of MIT's handout. Each of its labs is built into a program of ours, for the ports. */
export interface LabTree extends GoModule {
  kind: 'labs';
  /** The folder of Raft's package: `raft`, and `raft1` since 2025. */
  raft: 'raft' | 'raft1';
  /** The folder of the shard controller's package, which was the master until 2020. */
  controller: 'shardctrler' | 'shardmaster';
  /** The names of the submission's other modules that a sandbox must not see. */
  outsideModules?: readonly string[];
}

/** The package that solves a lecturer's lab. */
export interface OwnLabTarget extends GoModule {
  kind: 'own-lab';
  /** Its folder, relative to the root. */
  main: string;
  /** As in a `LabEntry`. */
  makers: Readonly<Record<string, readonly string[]>>;
  makersOnRaft?: readonly string[];
  /** Present if it builds on labs of MIT's handout: the handout around it, and their names. */
  below?: { labTree: LabTree; labs: readonly string[] };
}

/** A program with a `main` of its own, as for Gossip Glomers. */
export interface StandaloneTarget extends GoModule {
  kind: 'standalone';
  /** The folder of the program, and the files in it that are other programs, relative to the root. */
  main: string;
  otherMains: readonly string[];
}

interface TestedModule extends GoModule {
  /** The tests of the package `main`, or a program or a plugin that tests use. */
  binary: 'tests' | 'program' | 'plugin';
  machine: MachineName;
  isRace: boolean;
  /** Present for plain Go, which has nothing of the simulation: the path at which the binary is going to find its module. */
  plainRoot?: string | undefined;
  /** True if an earlier build has vetted the same files, or the user does not want the usual analyzers. */
  skipsVet?: boolean | undefined;
  /** A folder, or the one file of a program, relative to the root. */
  main: string;
}

/** A build for `labs go test`. */
export interface GoTestTarget extends TestedModule {
  kind: 'go-test';
  /** Present if Go does not use the folder `vendor`, as in a workspace. */
  ignoresVendor?: true;
  files: ListedFiles;
}

/** A handout's own tests. They give a verdict, so the build guards and vets the student's files. */
export interface OriginalsTarget extends TestedModule {
  kind: 'originals';
  /** Present for a native build that records statements: their files, relative to the root. */
  traced?: readonly string[];
  /** Absolute paths. */
  studentFiles: readonly string[] | undefined;
  /** Present if the files lie over a handout that requires other modules. */
  staff?: StaffModules & { hasStudentsGoMod: boolean };
  /** Absent until the build has listed them, in its sandbox. */
  files?: ListedFiles;
}

/** The modules that a `go.mod` of the staff requires. */
export interface StaffModules {
  /** The folder of that file, in the staff's own copy of the handout. */
  root: string;
  localModules: Readonly<Record<string, string>>;
  /** A module cache that has them. Builds only read it. */
  cache: string;
  paths: readonly string[];
  /** Go's words if one could not be downloaded. */
  complaint: string | undefined;
}

/** The files that Go has listed for some build tags. Paths are absolute. */
interface ListedFiles {
  tags: readonly string[];
  /** The Go files that are compiled, in the module's packages. */
  chosen: readonly string[];
  /** The other files that the build may read: tests, embedded files, and those of the user's other modules. */
  others: readonly string[];
}

export function isTestTarget(target: GoTarget): target is TestTarget {
  return target.kind === 'go-test' || target.kind === 'originals';
}

/** True if the program is ours, and calls the submission's packages. */
export function hasOurMain(target: GoTarget): target is LabTree | OwnLabTarget {
  return target.kind === 'labs' || target.kind === 'own-lab';
}

/** MIT's handout, if our program takes the place of its tester. */
export function handoutOf(target: GoTarget): LabTree | undefined {
  if (target.kind === 'own-lab') return target.below?.labTree;
  return target.kind === 'labs' ? target : undefined;
}

export function isNative(target: GoTarget): target is TestTarget & { machine: 'native' } {
  return isTestTarget(target) && target.machine === 'native';
}

export function isPlain(target: GoTarget): boolean {
  return isNative(target) && target.plainRoot !== undefined;
}

export function needsVet(target: GoTarget): boolean {
  return isTestTarget(target) && target.binary === 'tests' && !target.skipsVet;
}

export function staffOf(target: GoTarget): OriginalsTarget['staff'] {
  return target.kind === 'originals' ? target.staff : undefined;
}

/** Files of which a submission in Go has at least one, relative to its top. */
export const TYPICAL_FILES = ['go.mod', 'raft/raft.go'].flatMap((file) => [file, `src/${file}`]);

/** Packages by which a hand-out is known, whatever its module is called. */
const RAFT_FOLDERS = ['raft1', 'raft'] as const;

/** The hand-out that a folder is, contains as `src`, or is a part of; undefined when there is none. */
export function findLabTree(folder: string): LabTree | undefined {
  let withoutModule: LabTree | undefined;
  // The compiler names files by their real paths, in the letter case of the disk.
  for (let at = realPath(folder); ; at = dirname(at)) {
    for (const root of [at, join(at, 'src')]) {
      // A later hand-out may have the tester of 2025, and another name for Raft's package.
      const isSince2025 = existsSync(join(root, 'tester1')) && !existsSync(join(root, 'raft', 'persister.go'));
      const raft = isSince2025 ? 'raft1' : RAFT_FOLDERS.find((name) => existsSync(join(root, name)));
      if (raft === undefined && !existsSync(join(root, 'mr'))) continue;
      const moduleFolder = [root, at].find((place) => existsSync(join(place, 'go.mod')));
      const controller = existsSync(join(root, 'shardmaster')) ? 'shardmaster' : 'shardctrler';
      if (moduleFolder !== undefined) return { kind: 'labs', root, moduleFolder, raft: raft ?? 'raft', controller };
      if (existsSync(join(root, 'raft', 'raft.go'))) {
        withoutModule ??= { kind: 'labs', root, moduleFolder: root, raft: 'raft', controller };
      }
    }
    if (dirname(at) === at) return withoutModule;
  }
}

/** A lab's package; undefined when the hand-out's year does not have the lab. */
export function packageOf({ raft }: LabTree, entry: string): HandoutPackage | undefined {
  return entryCalled(entry)?.go?.[raft === 'raft' ? 'until2024' : 'since2025'];
}

/** Name of the folder that a lab's package stands in; undefined when the hand-out's year does not have the lab. */
export function folderOf(target: GoTarget, entry: string): string | undefined {
  if (target.kind !== 'labs') return target.main;
  const folder = packageOf(target, entry)?.folder;
  return folder === 'shardctrler' ? target.controller : folder;
}

/** Names of the folders of all labs that the hand-out's year has. */
export function labFolders(labTree: LabTree): string[] {
  return LAB_ENTRIES.flatMap(({ name }) => folderOf(labTree, name) ?? []);
}

/** Does the hand-out contain a lab's package? */
export function containsLab(labTree: LabTree, entry: string): boolean {
  const folder = folderOf(labTree, entry);
  return folder !== undefined && existsSync(join(labTree.root, folder));
}

/** Tells whether the tester's files are there, and demand no `Kill` of a service. */
export function hasTesterOf2026({ root }: GoTarget): boolean {
  const path = join(root, 'tester1', 'group.go');
  return existsSync(path) && !/^\s*Kill\(\)/m.test(readFileSync(path, 'utf8'));
}

/** The year of the course that a hand-out belongs to: Raft is Lab 2 until 2023, and what follows it is new since 2025. */
export function courseOf({ root, raft, controller }: LabTree): string {
  if (raft === 'raft1') {
    // Since 2026 the tester runs servers as daemons. Without its files, the latest year is assumed.
    const has = (file: string) => existsSync(join(root, 'tester1', file));
    return has('group.go') && !has('daemonsrv.go') ? '2025' : '2026';
  }
  if (controller === 'shardmaster') return '2020';
  const tests = join(root, 'raft', 'test_test.go');
  const isLab3 = existsSync(tests)
    ? /^func Test\w+?3A\(/m.test(readFileSync(tests, 'utf8'))
    : existsSync(join(root, 'kvsrv'));
  if (isLab3) return '2024';
  const tester = join(root, 'raft', 'config.go');
  const skipsOldCommands = existsSync(tester) && readFileSync(tester, 'utf8').includes('m.CommandIndex > lastApplied');
  return skipsOldCommands ? '2021' : '2022';
}

/** The parts of a course that a hand-out contains. */
export function partsIn(labTree: LabTree, { tests }: Course): string[] {
  const own = tests.filter(({ entry }) => entry.goPackage !== undefined || containsLab(labTree, entry.name));
  return [...new Set(own.map(({ id }) => partOf(id)))];
}
