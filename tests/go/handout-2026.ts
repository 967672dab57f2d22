import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { changeFiles } from '../../bench/change-files.mjs';
import { packagePath } from '../../src/base/package-path.ts';
import { folderWith } from '../cli/labs.ts';
import type { Changes } from './changed-reference.ts';

/** TestRejoin3B finds this bug, and so does its port. */
export const VOTES_FOR_LONGER_LOG = {
  'raft1/election.go': [
    'return lastLogTerm > rf.log.lastTerm()',
    'return lastLogTerm > rf.log.lastTerm() || lastLogIndex > rf.log.lastIndex()',
  ],
} as const satisfies Changes;

/** The handout's tests miss this bug, and 3C/figure-8-commit finds it. */
export const COMMITS_OLD_TERMS = {
  'raft1/replication.go': [' && rf.log.term(n) == rf.currentTerm', ''],
} as const satisfies Changes;

/** Writes a solved handout of 2026 with the tests of `reference/go-tester`, and returns the folder that contains `src`. */
export function handout2026(changes: Changes = {}, folder = folderWith({})): string {
  execFileSync(process.execPath, [packagePath('scripts', 'go-since-2025.mjs'), folder, '--tester']);
  changeFiles(join(folder, 'src'), changes);
  return folder;
}
