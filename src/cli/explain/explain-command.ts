import { Command } from 'commander';
import { type ExplainOptions, hasQuestion } from '../../round/questions/explain-options.ts';
import { noteIdleOptions } from '../options/idle-options.ts';
import { addLogOptions } from '../options/log-options.ts';
import { addCodeOptions, addReuseOptions, idleSuite, TOKEN_HELP } from '../options/run-options.ts';

/** `labs explain TOKEN|FILE`, and `labs explain PART --coverage` */
export function explainCommand(): Command {
  const command = new Command('explain')
    .description('show the events, lines and variables behind a failure')
    .argument('[token]', `${TOKEN_HELP}; with --coverage, a part`)
    .option('--all', 'show everything instead of one screen')
    .option('--html <file>', 'also write the whole run as a web page')
    .option('--lines <n>', 'like --all, but show up to n guesses at the faulty line (n is at most 30)')
    .option('--at <event>', 'show the event with this number or time; `end` shows each server’s final variables')
    .option('--var <name>', 'list every change of a variable; with --at, show the last write up to that event')
    .option('--line <file:line>', 'list the events in which this line ran')
    .option('--rpc [words]', 'list the RPCs and clients’ calls that have these words')
    .option('--json', 'print the list of --var, --line or --rpc as JSON')
    .option(
      '--print <place>',
      'print values at a line without editing your code; can be repeated',
      (print: string, others: readonly string[] = []) => [...others, print],
    )
    .option('--coverage', 'run the tests of a part, and list the lines that none of them reached')
    .option('--lcov <file>', 'like --coverage, and also write an lcov file')
    .option('--coverprofile <file>', 'like --coverage, and also write a profile for `go tool cover`')
    .option('-j, --jobs <n>', 'with --coverage: number of tests to run in parallel (default: one per core)');
  noteIdleOptions<ExplainOptions>(command, (options) => ({
    ...(!isCoverage(options) && { ...idleSuite(options), jobs: 'only --coverage runs several tests' }),
    all: isCoverage(options) && '--coverage lists all lines anyway',
    verbose: isCoverage(options) && '--coverage shows no log',
    print: isCoverage(options) && '--coverage shows no log',
    lines:
      (isCoverage(options) || hasQuestion(options)) &&
      '--coverage, --at, --var, --line and --rpc quote no lines behind a failure',
  }));
  return addCodeOptions(addLogOptions(addReuseOptions(command))).action(
    async (token: string | undefined, options: ExplainOptions) => {
      // A filter asks for the log only if there is no list to filter.
      if (hasQuestion(options) && !options.print && command.getOptionValueSource('verbose') === 'implied')
        options.verbose = false;
      if (!isCoverage(options))
        process.exitCode = await (await import('../screens/explanation/run-explain.ts')).runExplain(token, options);
      else if (token === undefined) command.error('error: --coverage needs a part, such as 2B');
      else process.exitCode = await (await import('./run-coverage.ts')).runCoverage(token, options);
    },
  );
}

function isCoverage({ coverage, lcov, coverprofile }: ExplainOptions): boolean {
  return (coverage ?? lcov ?? coverprofile) !== undefined;
}
