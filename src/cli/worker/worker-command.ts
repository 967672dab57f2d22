import { Command } from 'commander';
import { machineOption } from '../options/config-options.ts';
import type { WorkerCommandOptions } from './run-worker.ts';

/** `labs worker` */
export function workerCommand(): Command {
  return new Command('worker')
    .description('run tests for `labs grade --redis` on other computers')
    .requiredOption('--redis <url>', 'address of the Redis or Valkey server with the queue')
    .addOption(machineOption('with wasm, take no jobs for the native machine'))
    .option('--real-clock', 'take only the jobs that run as plain Go')
    .option('-j, --jobs <j>', 'number of tests to run in parallel (default: one per core)')
    .option(
      '--allow-weaker-sandbox',
      'run students’ code even if the sandbox is incomplete; `labs doctor` shows what is missing',
    )
    .action(async (options: WorkerCommandOptions) => {
      const { runWorker } = await import('./run-worker.ts');
      process.exitCode = await runWorker(options);
    });
}
