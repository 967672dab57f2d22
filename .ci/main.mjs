import { constants } from 'node:os';
import { runGate } from './gate.mjs';
import { runLong } from './long-run.mjs';
import { readOptions, USAGE, UsageError } from './options.mjs';
import { Tally } from './tally.mjs';

// The listeners for 'exit' stop the running jobs and remove the worktree. There is one for each job.
process.setMaxListeners(0);
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
  process.on(signal, () => process.exit(128 + constants.signals[signal]));

try {
  const options = readOptions(process.argv.slice(2));
  const tally = new Tally();
  await (options.mode === 'gate' ? runGate(tally) : runLong(options, tally));
  console.log(tally.toString());
  process.exitCode = tally.failures.length === 0 ? 0 : 1;
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  console.error(`error: ${error.message}\n${USAGE}`);
  process.exitCode = 2;
}
