import { Command, Option } from 'commander';
import { LANGUAGE_IDS } from '../../runner/submission/languages.ts';
import type { SelfcheckCommandOptions } from './options.ts';

/** `labs selfcheck [bug or part…]` */
export function selfcheckCommand(): Command {
  return new Command('selfcheck')
    .description('check that the tests catch planted bugs and pass correct code')
    .argument(
      '[what...]',
      'planted bugs (R21), parts (raft/log), bugs of your own labs, or `shortcuts` for students who skip the work; default: all',
    )
    .option('--course <year>', 'year of the labs (default: 2022)')
    .option(
      '--seeds <k>',
      'number of seeds for the test that was written for each bug (default: 20; in a lab of your own, as in grading)',
    )
    .option(
      '--part-seeds <k>',
      'number of seeds for the part’s other tests; with 0, they run only for the harmless changes (default: the same as --seeds)',
    )
    .option('--reference-seeds <k>', 'number of seeds for testing the reference solutions', '20')
    .addOption(new Option('--language <name>', 'check your own labs in this language only').choices(LANGUAGE_IDS))
    .option('-j, --jobs <j>', 'number of tests to run in parallel (default: one per core)')
    .addOption(new Option('--reporter <name>', 'output format').choices(['text', 'json']).default('text'))
    .option('--page <file>', 'also write the result for our labs as Markdown')
    .action(async (what: string[], options: SelfcheckCommandOptions) => {
      const { runSelfcheck } = await import('./run-selfcheck.ts');
      process.exitCode = await runSelfcheck(what, options);
    });
}
