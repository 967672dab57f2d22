import { join } from 'node:path';
import { VmHost } from '../../src/harness/nodes/vm-host.ts';
import { bundleSubmission } from '../../src/submission/typescript/bundle.ts';
import type { LabTest } from '../../src/testkit/lab-test/lab-test.ts';
import { runTest } from '../../src/testkit/lab-test/run-test.ts';
import type { TestRun } from '../../src/testkit/lab-test/test-run.ts';
import { folderWith } from '../cli/labs.ts';

/** Runs a test with a program that is one file of JavaScript. */
export async function runScript(script: string, labTest: LabTest): Promise<TestRun> {
  const root = folderWith({ 'main.js': script });
  const { code } = await bundleSubmission({
    entry: labTest.entry,
    entryPath: join(root, 'main.js'),
    root,
    replacements: {},
  });
  const host = new VmHost({ code, fileName: 'main.js' });
  return runTest(labTest, { seed: 1, host }).finally(() => host.close());
}
