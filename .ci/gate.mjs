import { BUILD, fileJob, GO_LIBRARIES, gateFiles, quickJobs } from './jobs.mjs';
import { Runner } from './runner.mjs';

/**
 * Tests this checkout as it is, whatever has passed before. A stage with a failure is the last.
 *
 * @param {import('./tally.mjs').Tally} tally
 */
export async function runGate(tally) {
  const runner = new Runner('.', tally);
  if (!(await runner.install())) return;
  const stages = [[BUILD], [...quickJobs(), GO_LIBRARIES], gateFiles().map(fileJob)];
  for (const jobs of stages) if (!(await runner.run(jobs))) return;
}
