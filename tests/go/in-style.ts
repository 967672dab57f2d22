import { execFileSync } from 'node:child_process';
import { packagePath } from '../../src/base/package-path.ts';
import { folderWith } from '../cli/labs.ts';

/** A handout of 2026 with one Raft of `reference/styles`, and the other labs in the style `services`. */
export function inStyle(raft: string): string {
  const folder = folderWith({});
  execFileSync(process.execPath, [packagePath('scripts', 'go-since-2025.mjs'), folder, raft, 'services']);
  return folder;
}
