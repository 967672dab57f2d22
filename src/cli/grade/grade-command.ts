import { Command, Option } from 'commander';
import { addConfigOptions, addHandoutOptions, addSuiteOptions } from '../config-options.ts';
import type { GradeOptions } from './grade-options.ts';

/** Adds the options of all commands that run a class. */
export function addGradeOptions(command: Command): Command {
  return addSuiteOptions(addConfigOptions(command))
    .option('--secret-file <file>', 'the course’s secret (default: the environment’s LABS_COURSE_SECRET)')
    .option('--jobs <j>', 'worker processes (default: one per core)')
    .option('--redis <url>', 'run the tests in `labs worker` processes that share this Redis or Valkey')
    .option('--strict-isolation', 'give each server its own sandbox, instead of one per test')
    .option('--allow-weaker-sandbox, --allow-weaker-jail', 'grade even if the sandbox is incomplete (`labs doctor`)')
    .addOption(new Option('--reporter <name>', 'output format').choices(['text', 'json']).default('text'));
}

/** `labs grade <dir…>` */
export function gradeCommand(): Command {
  const command = new Command('grade')
    .description('grade a class’s submissions')
    .argument('[dir...]', 'submissions, folders that contain them, or the zip of a course platform')
    .option('--out <folder>', 'folder for the results; a run in it is resumed and extended', 'labs-grades')
    .option('--assignment <id>', 'an assignment of the config; --out is then the folder of the whole term')
    .option('--keep-policy', 'keep the run’s own points and late policy, even if the config has changed')
    .option('--fresh', 'start again, in a new folder beside the existing one')
    .option('--parts <parts>', 'parts to grade, separated by commas (default: from the config)')
    .option('--roster <file>', 'CSV file of the students, such as a platform’s export; may be repeated', collect)
    .option('--extensions <file>', 'CSV file of extensions: id, deadline or days, late_days_used, excused', collect)
    .option('--forget <ids>', 'drop what the run knows about these students, separated by commas')
    .option('--keep-time <ids>', 'keep these students’ submission times although their code changed')
    .option('--shard <i/n>', 'grade only part i of n, on one of several machines; auto: numbers from the environment')
    .option('--timings <file>', 'timings.json of an earlier run, to balance the shards')
    .option('--anonymous', 'replace names by pseudonyms, except in one private file')
    .option('--no-anonymous', 'bring the names of an anonymous run back');
  return addGradeOptions(addHandoutOptions(command)).action(async (paths: string[], options: GradeOptions) => {
    const { runGrade } = await import('./run-grade.ts');
    process.exitCode = await runGrade(paths, options);
  });
}

function collect(file: string, files: readonly string[] = []): string[] {
  return [...files, file];
}
