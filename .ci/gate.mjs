import { installedTools, isCommitted, lastCommit } from './checkout.mjs';
import { BUILD, fileJob, GO_LIBRARIES, gateFiles, QUICK } from './jobs.mjs';
import { Runner } from './runner.mjs';
import { readTable, recordResult, storedCpuS, TABLE } from './table.mjs';

/** @returns {import('./jobs.mjs').Job[][]} the costliest files first, so that the cores finish together. */
export function gateStages() {
  const table = readTable();
  const files = gateFiles().map(fileJob);
  return [[BUILD], [...QUICK, GO_LIBRARIES], files.sort((a, b) => storedCpuS([b], table) - storedCpuS([a], table))];
}

/**
 * Tests this checkout as it is, whatever has passed before. A stage with a failure is the last.
 *
 * @param {{ records: boolean }} options
 * @param {import('./tally.mjs').Tally} tally
 */
export async function runGate({ records }, tally) {
  const stages = gateStages();
  const expectedS = storedCpuS(stages.flat(), readTable());
  const commit = `${lastCommit()}${isCommitted() ? '' : '+'}`;
  const runner = new Runner('.', tally);
  if (!(await runner.install())) return;
  const tested = { commit, tools: installedTools(), release: '' };
  let measuredS = 0;
  const onEnd = (job, hasPassed, cpuS) => {
    measuredS += cpuS ?? 0;
    recordResult(job, { ...tested, hasPassed, cpuS: records ? cpuS : undefined });
  };
  for (const jobs of stages) if (!(await runner.run(jobs, { onEnd }))) return;
  if (measuredS > 0) console.log(`The gate took ${measuredS} s of CPU time, where ${TABLE} had ${expectedS} s.`);
}
