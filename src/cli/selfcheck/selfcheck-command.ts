import { Command, Option } from 'commander';
import type { SelfcheckCommandOptions } from './run-selfcheck.ts';

/** `labs selfcheck [bug or part…]` */
export function selfcheckCommand(): Command {
  return new Command('selfcheck')
    .description('test the tests against planted bugs and correct solutions')
    .argument('[what...]', 'planted bugs (R21) or parts (raft/log); default: all')
    .option('--course <year>', 'year whose labs these are (default: 2022)')
    .option('--seeds <k>', 'number of seeds for the test that was written for each bug', '20')
    .option(
      '--part-seeds <k>',
      'number of seeds for the other tests of the part; 0: only for controls (default: as --seeds)',
    )
    .option('--reference-seeds <k>', 'number of different runs of each test of the correct solutions', '20')
    .option('--jobs <j>', 'worker processes (default: one per core)')
    .addOption(new Option('--reporter <name>', 'output format').choices(['text', 'json']).default('text'))
    .option('--page <file>', 'also write the result as Markdown')
    .action(async (what: string[], options: SelfcheckCommandOptions) => {
      const { runSelfcheck } = await import('./run-selfcheck.ts');
      process.exitCode = await runSelfcheck(what, options);
    });
}
