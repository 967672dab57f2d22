import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { changeFiles } from '../../bench/change-files.mjs';
import { packagePath } from '../../src/base/package-path.ts';
import type { ReportDocument } from '../../src/report/document.ts';
import { reportSchema } from '../../src/report/schema.ts';
import { labs } from '../cli/in-process.ts';
import { folderWith } from '../cli/labs.ts';
import type { Changes } from '../go/changed-reference.ts';
import { votesTwice } from '../scenario/search/buggy.ts';

const SETTINGS = [
  'user.name=labs',
  'user.email=labs@example.com',
  'commit.gpgsign=false',
  'protocol.file.allow=always',
];

/** 2A/two-candidates finds this bug with every seed. */
export const VOTES_TWICE: Changes = { [votesTwice.file]: [votesTwice.from, votesTwice.to] };

export function git(cwd: string, ...args: string[]): string {
  const settings = SETTINGS.flatMap((setting) => ['-c', setting]);
  return execFileSync('git', [...settings, ...args], { cwd, encoding: 'utf8', stdio: 'pipe' }).trim();
}

/** Commits a folder with some changes, and returns it. The first call makes it a repository with the branch `main`. */
export function commit(folder: string, changes: Changes = {}): string {
  changeFiles(folder, changes);
  git(folder, 'init', '--initial-branch', 'main');
  git(folder, 'add', '--all');
  git(folder, 'commit', '--allow-empty', '--message', 'Change');
  return folder;
}

/** A config that requires these parts or tests, with one seed. */
export function requiring(parts: readonly string[], more: object = {}): Changes {
  return { 'grading.config.json': JSON.stringify({ version: 1, seeds: 1, ci: { parts }, ...more }) };
}

export function withRaft(folder = folderWith({})): string {
  for (const name of ['raft', 'raft.ts'])
    cpSync(packagePath('reference', 'labs', name), join(folder, name), { recursive: true });
  return folder;
}

export function reportsIn(folder: string) {
  const report: ReportDocument = reportSchema.parse(JSON.parse(readFileSync(join(folder, 'report.json'), 'utf8')));
  return {
    report,
    summary: readFileSync(join(folder, 'summary.md'), 'utf8'),
    /** Failing test → whether the failure is new. */
    ages: Object.fromEntries(report.base?.tests.map(({ id, age }) => [id, age]) ?? []),
    weakened: report.base?.weakened,
  };
}

/** Commits a change, and judges it by the commit before. */
export async function judged(cwd: string, changes: Changes, ...args: string[]) {
  const reports = folderWith({});
  const run = await labs(['ci', '--base', 'HEAD^', '--reports', reports, '--jobs', '1', ...args], {
    cwd: commit(cwd, changes),
  });
  return { ...run, ...(run.exitCode !== 2 && reportsIn(reports)) };
}
