import { Command, Option } from 'commander';
import type { RegradeOptions } from '../../class/plan/regrade-options.ts';
import { addGradeOptions } from '../options/class-options.ts';
import { machineOption } from '../options/config-options.ts';

/** `labs regrade <run>` */
export function regradeCommand(): Command {
  const command = new Command('regrade')
    .description('grade again, and list the scores that change')
    .argument('<run>', 'run folder; for an assignment in a term, TERM/ID')
    .option(
      '--out <folder>',
      'new run folder (default: next to the old folder; in a term, it takes the old folder’s place)',
    )
    .option(
      '--recount',
      'recompute all scores with the config’s current points, scoring rule and late policy; by itself, this runs only the tests that new settings affect',
    )
    .addOption(
      new Option(
        '--late-policy <whose>',
        'take the late policy from the run folder (the default) or from the config (the default with --recount)',
      ).choices(['run', 'config']),
    )
    .option('--assignment <id>', 'store the new grades as this assignment, in the term that --out names')
    .option(
      '--handout <dir>',
      'regrade everybody with this corrected handout (default: from the config, or the copy in the run folder)',
    )
    .addOption(machineOption('regrade everybody on this machine'))
    .option('--real-clock', 'run the course’s tests as plain Go')
    .option('--only <parts>', 'regrade only these parts, and keep the other results')
    .option('--students <ids>', 'regrade only these students; separate the ids with commas')
    .option(
      '--where <condition>',
      'regrade only the students who match a condition, such as score<max or status=incomplete',
    );
  return addGradeOptions(command).action(async (run: string, options: RegradeOptions) => {
    const { runRegrade } = await import('./run-regrade.ts');
    process.exitCode = await runRegrade(run, options);
  });
}
