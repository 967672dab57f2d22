import { Command } from 'commander';
import type { GradeOptions } from '../../class/plan/grade-options.ts';
import { addGradeOptions } from '../options/class-options.ts';
import { addHandoutOptions } from '../options/config-options.ts';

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
    const { withStaffConfig } = await import('../../class/config/staff-config.ts');
    process.exitCode = await runGrade(paths, withStaffConfig(options, [options.out], paths));
  });
}

function collect(file: string, files: readonly string[] = []): string[] {
  return [...files, file];
}
