import { type Command, Option } from 'commander';
import { type Presets, SUITES } from '../testkit/lab-test/policy.ts';

/** The options that decide the course and its settings, as commander delivers them. */
export interface ConfigOptions extends Presets {
  config?: string;
  course?: string;
  handout?: string;
  studentFiles?: string[];
}

export function addConfigOptions(command: Command): Command {
  return command
    .option('--config <file>', 'config file (default: grading.config.json in this folder or above)')
    .option(
      '--course <year>',
      'year of the labs, such as 2026, or `handout` for the folder’s Go tests alone (default: from the config, or the handout)',
    );
}

export function addHandoutOptions(command: Command): Command {
  return command
    .option('--handout <dir>', 'run this folder’s own Go tests, with the student’s files laid over it')
    .option(
      '--student-files <glob>',
      'files to take from the student; repeat it for more (default: from the config, or those of MIT’s labs)',
      (glob: string, earlier: string[] = []) => [...earlier, glob],
    );
}

/** Adds the options that choose the tests, and the checks that fail them. */
export function addSuiteOptions(command: Command): Command {
  return command
    .addOption(
      new Option(
        '--suite <name>',
        'tests to run: the course’s, judged as by its tester; our extra ones; or all',
      ).choices(SUITES),
    )
    .option('--strict', 'treat advice and notes as failures')
    .option('--no-strict', 'do not, even if the config says so')
    .option('--race', 'like go test -race: a data race in Go fails a test')
    .option('--no-race', 'turn off the race detector');
}
