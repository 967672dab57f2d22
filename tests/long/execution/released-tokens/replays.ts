import { expect, test } from 'vitest';
import { findToolchain } from '../../../../src/submission/go/toolchain.ts';
import { labs } from '../../../cli/in-process.ts';
import { hasGo } from '../../../go/has-go.ts';
import { oldFolders, type ReleasedRun, releasedRuns } from '../../../old-data.ts';

export const installedGo = hasGo() ? findToolchain().version : undefined;

/** The runs of one file share their builds of Go's library. */
function fileOf({ go, edition }: ReleasedRun) {
  if (go === undefined) return 'typescript';
  return edition < 5 ? 'older-go' : 'newer-go';
}

export function expectSameRuns(file: ReturnType<typeof fileOf>, folderAt = oldFolders()): void {
  for (const { folder, command, go, result } of releasedRuns().filter((run) => fileOf(run) === file)) {
    test(`in ${folder}, labs ${command} plays the run of its release`, async ({ skip }) => {
      skip(go !== undefined && installedGo !== go, `needs exactly Go ${go}`);
      const { stdout, stderr } = await labs(command.split(' '), { cwd: folderAt(folder) });
      expect(stdout, stderr).not.toBe('');
      expect(JSON.parse(stdout).parts[0].tests[0]).toMatchObject(result);
    });
  }
}
