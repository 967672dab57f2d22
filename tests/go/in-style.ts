import { execFileSync } from 'node:child_process';
import { packagePath } from '../../src/base/package-path.ts';
import { folderWith } from '../cli/labs.ts';
import { sharedFixture } from '../shared-fixture.ts';

/** A handout of 2026 with one Raft of `reference/styles`, and the other labs in the style `services`. */
export function inStyle(raft: string): string {
  const folder = folderWith({});
  execFileSync(process.execPath, [packagePath('scripts', 'go-since-2025.mjs'), folder, raft, 'services']);
  return folder;
}

/** The same for tests that leave the handout unchanged, and can share its builds. */
export function sharedStyle(raft: string): string {
  return sharedFixture(`style-${raft}`, () => inStyle(raft));
}
