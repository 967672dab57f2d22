import { Command, Option } from 'commander';
import { addGradeOptions } from '../grade/grade-command.ts';
import type { RegradeOptions } from './regrade-options.ts';

/** `labs regrade <run>` */
export function regradeCommand(): Command {
  const command = new Command('regrade')
    .description('grade again, and list the scores that change')
    .argument('<run>', 'folder of the run; in a term, TERM/ID')
    .option('--out <folder>', 'folder of the new run (default: beside the old one; in a term, in its place)')
    .option('--recount', 'apply today’s points, rule and late policy to everybody; alone, it repeats no test')
    .addOption(
      new Option(
        '--late-policy <whose>',
        'the late policy that counts (default: run, or config with --recount)',
      ).choices(['run', 'config']),
    )
    .option('--assignment <id>', 'make the new run this assignment of the term in --out')
    .option('--handout <dir>', 'grade everybody with these corrected tests (default: from the config, or the run’s)')
    .option('--only <parts>', 'only tests of these parts; other results are copied')
    .option('--students <ids>', 'only these students, separated by commas')
    .option('--where <condition>', 'only students to whom this applies: score<max, status=incomplete, …');
  return addGradeOptions(command).action(async (run: string, options: RegradeOptions) => {
    const { runRegrade } = await import('./run-regrade.ts');
    process.exitCode = await runRegrade(run, options);
  });
}
