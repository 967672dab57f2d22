import { Command, Option } from 'commander';
import { LabsError } from '../../base/errors.ts';
import { addConfigOptions, addHandoutOptions, addSuiteOptions } from '../config-options.ts';
import type { GradeOptions } from './grade-options.ts';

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

/** `labs grade <dir…>` */
export function gradeCommand(): Command {
  const command = new Command('grade')
    .description('grade a class’s submissions')
    .argument('[dir...]', 'submissions, a folder of submissions, or the zip file downloaded from your course platform')
    .option('--out <folder>', 'run folder for the results; if it exists, grading continues there', 'labs-grades')
    .option('--assignment <id>', 'grade this assignment from the config; --out then names the folder of the whole term')
    .option('--keep-policy', 'keep the points and late policy stored in the run folder, even if the config has changed')
    .option('--fresh', 'start again, in a new folder beside the existing one')
    .option('--parts <parts>', 'parts to grade, separated by commas (default: from the config)')
    .option('--roster <file>', 'CSV file that lists the students; can be repeated', collect)
    .option(
      '--extensions <file>',
      'CSV file of deadline extensions, with the columns id, deadline or days, late_days_used, excused',
      collect,
    )
    .option(
      '--adjustments <file>',
      'CSV file of your decisions on points, with the columns id, test, points, reason',
      collect,
    )
    .option('--forget <ids>', 'remove these students from the run folder; separate the ids with commas')
    .option('--keep-time <ids>', 'keep these students’ earlier submission times even if their code has changed')
    .option(
      '--shard <i/n>',
      'split the work among n computers, and do share i here; `auto` reads i and n from the environment',
    )
    .option('--timings <file>', 'timings.json from an earlier run folder, used to give all shards equal work')
    .option('--anonymous', 'replace names with pseudonyms, except in one private file')
    .option('--no-anonymous', 'show real names again after grading with --anonymous');
  return addGradeOptions(addHandoutOptions(command)).action(async (paths: string[], options: GradeOptions) => {
    const { runGrade } = await import('./run-grade.ts');
    const { withStaffConfig } = await import('./staff-config.ts');
    process.exitCode = await runGrade(paths, withStaffConfig(options, [options.out], paths));
  });
}

function collect(file: string, files: readonly string[] = []): string[] {
  return [...files, file];
}
