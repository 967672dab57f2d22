import { packagePath } from '../dist/base/package-path.js';
import { loadConfig } from '../dist/config/load-config.js';
import { TestRunner } from '../dist/execution/test-runner.js';
import { loadLabBugs } from '../dist/selfcheck/planted-bug.js';
import { findSubmission } from '../dist/submission/find-submission.js';

const config = { ...loadConfig(packagePath()), entries: {} };
const { limits } = config;

/** The planted bugs with these ids, in this order. */
export async function plantedBugs(ids) {
  const bugs = await loadLabBugs();
  return ids.map((id) => bugs.find((bug) => bug.id === id));
}

/** The options of a runner for the reference, with or without a planted bug. */
export async function codeWith(patches, ...entries) {
  const submission = await findSubmission(packagePath('reference', 'labs'), config).load(entries, { patches });
  return { submission, limits, consoleFd: undefined };
}

export async function runnerWith(patches, entry) {
  return new TestRunner(await codeWith(patches, entry));
}
