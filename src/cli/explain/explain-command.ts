import { Command } from 'commander';
import { noteIdleOptions } from '../idle-options.ts';
import { addLogOptions } from '../log/log-options.ts';
import { addCodeOptions, idleSuite } from '../run-tests/test-command.ts';
import { type ExplainOptions, hasQuestion } from './explain-options.ts';

/** `labs explain TOKEN|FILE`, and `labs explain PART --coverage` */
export function explainCommand(): Command {
  const command = new Command('explain')
    .description('show the events, lines and variables behind a failure')
    .argument(
      '[token]',
      'number of an error or warning of the last labs test (default: 1), name of a test, replay token, or file from labs shrink; or a part, for --coverage',
    )
    .option('--all', 'show the whole explanation instead of one screen')
    .option('--html <file>', 'also write the whole run as a web page')
    .option('--lines <n>', 'like --all, with so many guesses, up to 30 (default: 3)')
    .option('--at <event>', 'show an event’s statements and variables; `end`: the last variables of each server')
    .option('--var <name>', 'list the changes of a variable on all servers; with --at: show what last wrote it')
    .option('--line <file:line>', 'list the events that ran a line')
    .option(
      '--print <place>',
      "replay with a print, without editing: 'raft.go:272 prev, len(rf.log)'; can be repeated",
      (print: string, others: readonly string[] = []) => [...others, print],
    )
    .option('--coverage', 'run the tests of a part, and list the lines that none of them reached')
    .option('--lcov <file>', 'like --coverage, and write the result in the format of lcov')
    .option('--coverprofile <file>', 'like --coverage, and write a profile for `go tool cover`')
    .option('--jobs <n>', 'number of tests that run at the same time for --coverage (default: one per core)');
  noteIdleOptions<ExplainOptions>(command, (options) => ({
    ...(!isCoverage(options) && { ...idleSuite(options), jobs: 'only --coverage runs several tests' }),
    all: isCoverage(options) && '--coverage lists all lines anyway',
    verbose: isCoverage(options) && '--coverage shows no log',
    print: isCoverage(options) && '--coverage shows no log',
    lines:
      (isCoverage(options) || hasQuestion(options)) &&
      '--coverage, --at, --var and --line quote no lines behind a failure',
  }));
  return addCodeOptions(addLogOptions(command)).action(async (token: string | undefined, options: ExplainOptions) => {
    if (!isCoverage(options)) process.exitCode = await (await import('./run-explain.ts')).runExplain(token, options);
    else if (token === undefined) command.error('error: --coverage needs a part, such as 3B');
    else process.exitCode = await (await import('./run-coverage.ts')).runCoverage(token, options);
  });
}

function isCoverage({ coverage, lcov, coverprofile }: ExplainOptions): boolean {
  return (coverage ?? lcov ?? coverprofile) !== undefined;
}
