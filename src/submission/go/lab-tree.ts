import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { realPath } from '../../base/real-path.ts';
import type { Course } from '../../labs/courses/course.ts';
import type { HandoutPackage } from '../../testkit/lab-test/lab-entry.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { entryCalled, LAB_ENTRIES } from '../lab-entries.ts';
import type { GoTarget, LabTree } from './go-target.ts';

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
