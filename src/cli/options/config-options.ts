import { type Command, Option } from 'commander';
import { MACHINES } from '../../testkit/lab-test/original.ts';
import { SUITES } from '../../testkit/lab-test/policy.ts';

export function addConfigOptions(command: Command): Command {
  return command
    .option('--config <file>', 'config file (default: grading.config.json in this folder or above)')
    .option('--course <year>', 'year of the labs, such as 2026 (default: from the config, or detected from your code)');
}

export function addHandoutOptions(command: Command): Command {
  return command
    .option('--handout <dir>', 'copy the student’s files into a copy of this handout, and run its tests')
    .option(
      '--student-files <glob>',
      'which files to take from the student; can be repeated (default: from the config, or the usual files of MIT’s labs)',
      (glob: string, earlier: string[] = []) => [...earlier, glob],
    )
    .addOption(machineOption())
    .option('--real-clock', 'run the course’s tests as plain Go, together and in their order');
}

export function machineOption(description = 'where the course’s tests run (default: native where it exists)'): Option {
  return new Option('--machine <name>', description).choices(MACHINES);
}

/** Adds the options that choose the tests, and the checks that fail them. */
export function addSuiteOptions(command: Command): Command {
  return command
    .addOption(
      new Option(
        '--suite <name>',
        'which tests to run: `course` for the course’s tests without our stricter checks, `extra` for our stricter tests, or `all` for both',
      ).choices(SUITES),
    )
    .option(
      '--strict',
      'also fail a test for mistakes that the course tolerates, or checks only in a later part; normally these are warnings',
    )
    .option('--no-strict', 'turn off --strict when the config turns it on')
    .option('--race', 'fail a test that has a data race, like go test -race; normally a race is a warning')
    .option('--no-race', 'turn off the race detector');
}
