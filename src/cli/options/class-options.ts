import { type Command, Option } from 'commander';
import { LabsError } from '../../base/errors.ts';
import { addConfigOptions, addSuiteOptions } from './config-options.ts';

/** Adds the options of all commands that run a class. */
export function addGradeOptions(command: Command): Command {
  return addSuiteOptions(addConfigOptions(command))
    .option(
      '--secret-file <file>',
      'file with the course’s secret, from which held-out seeds are derived (default: the value of LABS_COURSE_SECRET)',
    )
    .option('--solution <dir>', 'your own solution, which has to pass before any student is graded')
    .option('-j, --jobs <j>', 'number of tests to run in parallel (default: one per core)')
    .option('--redis <url>', 'send the tests to `labs worker` processes through this Redis or Valkey server')
    .option('--strict-isolation', 'give each server its own sandbox, instead of one per test')
    .option(
      '--allow-weaker-sandbox',
      'run students’ code even if the sandbox is incomplete; `labs doctor` shows what is missing',
    )
    .addOption(new Option('--seeds, --seed <n>').hideHelp().argParser(refuseSeeds))
    .addOption(new Option('--reporter <name>', 'output format').choices(['text', 'json']).default('text'));
}

/** The seeds belong to a course's rules, which students have to know, too. */
function refuseSeeds(): never {
  throw new LabsError('bad-option', 'grading takes its seeds from the config, and not from the command line', {
    hint: 'list them under grade.seeds in grading.config.json, as in "grade": { "seeds": [1, 2] }',
  });
}
