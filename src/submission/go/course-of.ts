import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Course } from '../../labs/courses/course.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import type { LabTree } from './go-target.ts';
import { containsLab } from './lab-tree.ts';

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
