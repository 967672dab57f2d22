import { Command, Option } from 'commander';
import type { HintLevel } from '../../failures/explain/hint-for.ts';
import type { ConfigOptions, TestOptions } from '../../round/plan/options.ts';
import { addConfigOptions, addHandoutOptions, addSuiteOptions } from './config-options.ts';
import { addHostOption } from './host-option.ts';
import { allIdle, noteIdleOptions } from './idle-options.ts';
import { addLogOptions } from './log-options.ts';
import { addReportOptions } from './report-options.ts';

const HINT_LEVELS: HintLevel[] = ['off', 'rule', 'scenario'];

export const TOKEN_HELP =
  'the number of an error or warning in the last report (default: 1), a test name, a replay token, or a file from `labs shrink`';
export const SEARCH_HELP = 'also search for rarer bugs, with runs that cost no points';

/** Adds the options that decide which code runs. */
export function addCodeOptions(command: Command): Command {
  return addHostOption(addSuiteOptions(addHandoutOptions(addConfigOptions(command))))
    .option('--submission <dir>', 'folder with the code to test (default: from grading.config.json)')
    .option(
      '--with <lab=dir...>',
      'take one lab’s code from another folder; raft=reference uses the reference solution’s Raft',
    )
    .addOption(new Option('--no-originals', 'skip the course’s tests (your _test.go files)').env('LABS_NO_ORIGINALS'))
    .addOption(new Option('--tester <digest>', 'version of the course’s test, from a replay line').hideHelp())
    .addOption(
      new Option('--waive <rules>', 'the rules that were only warnings, from a replay line')
        .argParser((ids) => ids.split(','))
        .hideHelp(),
    )
    .addOption(new Option('--go <version>', 'Go version of the original run, from its replay line').hideHelp());
}

/** The reason why `--suite extra` has no effect on a command that does not choose its tests by suite. */
export function idleSuite({ suite }: ConfigOptions): { suite: string | false } {
  return { suite: suite === 'extra' && 'this command runs what you name, with the same checks as in the suite all' };
}

/** Adds the options of all commands that run tests and report. */
export function addExecutionOptions(command: Command): Command {
  noteIdleOptions<TestOptions>(command, ({ verbose, inspect, jobs, suite }) => ({
    ...allIdle(
      ['verbose', 'server', 'from', 'to', 'fold', 'bail'],
      inspect !== undefined && 'with --inspect, the debugger controls the run',
    ),
    search:
      ((verbose || inspect !== undefined) && 'with --verbose or --inspect, each test has one run') ||
      (suite === 'course' && 'the search is no part of the course’s tests'),
    jobs: (verbose || inspect !== undefined) && jobs !== '1' && 'with --verbose or --inspect, one test runs at a time',
  }));
  addReportOptions(addCodeOptions(command))
    .addOption(
      new Option(
        '--hints <level>',
        'how much help an error gives: `rule` names the mistake and the rule that it breaks; `scenario` also names the shortest test that fails in the same way; the config sets the default',
      ).choices(HINT_LEVELS),
    )
    .option('--strict-isolation', 'give each server its own sandbox, instead of one per test')
    .addOption(
      new Option(
        '--allow-weaker-sandbox',
        'without bubblewrap, run --machine native as an unprivileged user (needs root)',
      ).implies({ host: 'process' }),
    );
  return addLogOptions(command);
}

/** Adds the options that `test` and `replay` share. */
export function addRunOptions(command: Command): Command {
  return addExecutionOptions(command).option(
    '--inspect [[host:]port]',
    'wait for a JavaScript debugger to attach (default address: 127.0.0.1:9229)',
  );
}

/** Adds the options that turn off the cache and the background process. */
export function addReuseOptions(command: Command): Command {
  return command
    .option('--no-cache', 'build the code and run the tests again, even if the code is unchanged')
    .addOption(
      new Option('--no-cached-results', 'run the tests again even if the code is unchanged, but reuse the build').env(
        'LABS_NO_CACHE',
      ),
    )
    .addOption(
      new Option('--no-background', 'do not use the background process, which makes repeated commands faster').env(
        'LABS_NO_BACKGROUND',
      ),
    );
}

/** The arguments and options of `labs test`, without an action. Vitest's tests take them, too. */
export function testCommandLine(): Command {
  const command = new Command('test')
    .description('test a part, a lab, or everything')
    .argument(
      '[part...]',
      'a part (2B, raft/log), a lab (raft), a test (2B/backup), or `all` (default: the parts that you have started)',
    )
    .option('--run <pattern>', 'run only the tests that match, like go test -run')
    .option('-t, --test <pattern>', 'run only the tests whose names contain this text')
    .option('--seed <n>', 'seed of the first run')
    .option('--seeds <k>', 'run each test with k different seeds')
    .option('--search', SEARCH_HELP)
    .option('-j, --jobs <j>', 'number of tests to run in parallel (default: one per core)')
    .option('--bail', 'stop at the first failure')
    .option('--no-bail', 'run all tests, even after a failure or a hang')
    .option('--check-determinism', 'run each test twice, and show the first event that differs')
    .option('--html <dir>', 'write a web page about each failure into this folder')
    .option('-w, --watch', 'rerun the tests whenever you save a file');
  addReuseOptions(command);
  command.addOption(new Option('--timeout <duration>').hideHelp());
  noteIdleOptions(command, () => ({ timeout: 'each test has its own limit in virtual time' }));
  return addRunOptions(command);
}
