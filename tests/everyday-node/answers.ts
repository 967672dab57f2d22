import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { findCourse } from '../../src/labs/courses/registry.ts';
import { bundleSubmission } from '../../src/languages/typescript/build/bundle.ts';
import { VmHost } from '../../src/languages/typescript/vm-host.ts';
import { findTest } from '../../src/runner/config/names.ts';
import { runTest } from '../../src/testkit/lab-test/run-test.ts';
import { folderWith, IDLE_RAFT, raftModule } from '../cli/labs.ts';

export const ELECTION = findTest(findCourse('2022'), '2A/initial-election');
export const ECHO = findTest(findCourse('gossip-glomers'), '1/echo');

export const MAKE_RAFT = raftModule(`return ${IDLE_RAFT};`);

/** Runs a test on some files, of which the first is the entry. Returns the lines that were printed, and then a crash. */
export async function printedBy(files, { test = ELECTION } = {}) {
  const root = folderWith(files);
  const entryPath = join(root, Object.keys(files)[0]);
  const { code } = await bundleSubmission({ entry: test.entry, entryPath, root, replacements: {} });
  const host = new VmHost({ code, fileName: 'main.js' });
  const lines = new Set();
  const options = { seed: 1, host, onLog: ({ text }) => lines.add(text) };
  const { failure } = await runTest(test, options).finally(() => host.close());
  return [...lines, ...(failure?.thrown ? [failure.thrown] : [])];
}

const printing = (method) =>
  `answers().then((all) => Object.entries(all).forEach((each) => console.${method}(each.join(' → '))));`;

/** The answers without Node's warnings. */
export async function simulatedAnswers(module, test = ELECTION) {
  const lines = await printedBy({ 'main.mjs': module + printing('error') + MAKE_RAFT }, { test });
  return lines.filter((line) => line.includes(' → '));
}

export function realAnswers(module) {
  const main = join(folderWith({ 'main.mjs': module + printing('log') }), 'main.mjs');
  return execFileSync(process.execPath, ['--no-warnings', main], { encoding: 'utf8' }).trimEnd().split('\n');
}
