import { join } from 'node:path';
import { expect } from 'vitest';
import { bundleSubmission } from '../../src/languages/typescript/build/bundle.ts';
import { VmHost } from '../../src/languages/typescript/vm-host.ts';
import type { LabTest } from '../../src/testkit/lab-test/lab-test.ts';
import { isRefuted } from '../../src/testkit/lab-test/observations/observation.ts';
import { observedRun } from '../../src/testkit/lab-test/observed-run/observed-run.ts';
import type { TestRun } from '../../src/testkit/lab-test/test-run.ts';
import { folderWith } from '../cli/labs.ts';

/** Runs a test with a program that is one file of JavaScript. The record of the run must bear its failure out. */
export async function runScript(script: string, labTest: LabTest): Promise<TestRun> {
  const root = folderWith({ 'main.js': script });
  const { code } = await bundleSubmission({
    entry: labTest.entry,
    entryPath: join(root, 'main.js'),
    root,
    replacements: {},
  });
  const host = new VmHost({ code, fileName: 'main.js' });
  const { run, observations } = await observedRun(labTest, 'events', () => ({ seed: 1, host }));
  if (run.failure) expect(isRefuted(run.failure, observations.record), run.failure.message).toBe(false);
  return run;
}
