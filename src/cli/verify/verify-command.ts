import { Command, Option } from 'commander';
import { machineOption } from '../options/config-options.ts';
import type { VerifyOptions } from './run-verify.ts';

/** `labs verify <run>` */
export function verifyCommand(): Command {
  return new Command('verify')
    .description('audit a run folder, or one student’s score')
    .argument('<run>', 'run folder written by `labs grade`')
    .option('--student <who>', 'show how one student’s score was computed, and repeat the runs that cost points')
    .option('--runs, --cells <n>', 'number of randomly chosen runs to repeat; can be 0 (default: 20)')
    .option('--seed <n>', 'seed for choosing the runs to repeat (default: random)')
    .addOption(machineOption('refuse a run folder of the other machine'))
    .option('--real-clock', 'repeat the course’s tests as plain Go')
    .option('-j, --jobs <j>', 'number of tests to run in parallel (default: one per core)')
    .option(
      '--allow-weaker-sandbox',
      'run students’ code even if the sandbox is incomplete; `labs doctor` shows what is missing',
    )
    .addOption(new Option('--reporter <name>', 'output format').choices(['text', 'json']).default('text'))
    .action(async (run: string, options: VerifyOptions) => {
      const { runVerify } = await import('./run-verify.ts');
      process.exitCode = await runVerify(run, options);
    });
}
