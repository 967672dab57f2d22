import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { LabCode } from '../../../../src/class/executors/lab-code.ts';
import { UnitWorker } from '../../../../src/class/executors/unit-worker.ts';
import { RAFT_ENTRY } from '../../../../src/labs/raft/entry.ts';
import { folderWith } from '../../../cli/labs.ts';

const TEST = '2A/initial-election';
const UNIT = { key: '', submissionDigest: '', testId: TEST, seed: 1, isHeldOut: false };

/** Number of child processes of this process that have not ended. Those of an earlier test may be among them. */
function children(): number {
  return process.getActiveResourcesInfo().filter((name) => name === 'ProcessWrap').length;
}

const before = children();

const MOMENTS: Record<string, () => boolean> = {
  'the submission is being built': () => true,
  'its process is starting': () => children() > before,
};

for (const [moment, hasCome] of Object.entries(MOMENTS)) {
  test(`a worker that is closed while ${moment} leaves no process`, async () => {
    const code = new LabCode(packagePath('reference', 'labs'), RAFT_ENTRY, { courseId: '2022', entries: {} });
    const worker = new UnitWorker(code, { memoryMb: 128, stepCpuMs: 2_000, cpuS: 20 }, undefined);
    const run = worker.run(UNIT);
    while (!hasCome()) await sleep(1);
    worker.close();
    expect((await run).status).not.toBe('passed');
    while (children() > before) await sleep(1);
  });
}

test.each([
  ['does not compile', 'export const = ;'],
  ['does not load', 'export function makeRaft() {}\nthrow new Error("stale");'],
  ['is damaged before a process reads it', undefined],
])('a build that %s is made once more before it costs points', async (_, text) => {
  const folder = folderWith({});
  cpSync(packagePath('reference', 'labs'), folder, { recursive: true });
  const path = join(folder, 'raft.ts');
  const correct = readFileSync(path, 'utf8');
  // The statement gives the build a file that no other test uses.
  writeFileSync(path, text ?? `${correct}\nglobalThis.own = true;`);
  const code = new LabCode(folder, RAFT_ENTRY, { courseId: '2022', entries: {} });
  const built = await code.load(undefined).catch(() => undefined);
  // From here on, the first build is not that of the code.
  if (text === undefined) writeFileSync(built.bundleFiles.raft.codePath, '');
  else writeFileSync(path, correct);
  const worker = new UnitWorker(code, { memoryMb: 128, stepCpuMs: 2_000, cpuS: 20 }, undefined);
  expect((await worker.run(UNIT)).status).toBe('passed');
  worker.close();
});
