import { Command, Option } from 'commander';
import type { VerifyOptions } from './run-verify.ts';

/** `labs verify <run>` */
export function verifyCommand(): Command {
  return new Command('verify')
    .description('audit a run folder, or one student’s score')
    .argument('<run>', 'folder of the run')
    .option('--student <who>', 'show how one student’s score came about, and repeat the runs that cost points')
    .option('--runs, --cells <n>', 'number of random runs to repeat; 0: none (default: 20)')
    .option('--seed <n>', 'seed for choosing them (default: a new one each time)')
    .option('--jobs <j>', 'worker processes (default: one per core)')
    .option('--allow-weaker-sandbox, --allow-weaker-jail', 'run code even if the sandbox is incomplete (`labs doctor`)')
    .addOption(new Option('--reporter <name>', 'output format').choices(['text', 'json']).default('text'))
    .action(async (run: string, options: VerifyOptions) => {
      const { runVerify } = await import('./run-verify.ts');
      process.exitCode = await runVerify(run, options);
    });
}
