import { Command, Option } from 'commander';
import type { GradingSystem } from '../../class/autograders/describe-machine.ts';
import type { AutograderOptions } from '../../class/autograders/plan-autograder.ts';
import { PLATFORMS } from '../../class/autograders/platform-limits.ts';
import { addHandoutOptions } from '../options/config-options.ts';
import type { CanvasOptions, ExportOptions, MoodleOptions } from './export-gradebook.ts';

/** `labs export WHAT` */
export function exportCommand(): Command {
  const command = new Command('export').description('export gradebooks and autograders');
  for (const subcommand of [csv(), canvas(), moodle(), ...autograders()]) {
    // Commander does not pass the settings of a parent on by itself.
    command.addCommand(subcommand.copyInheritedSettings(command).exitOverride());
  }
  return command;
}

const OUT = '--out <file>';
const RUN = 'a run folder, its grades.json, or a term’s folder';

function csv(): Command {
  return new Command('csv')
    .description('write the grades as CSV, with one row per submission')
    .argument('<run>', RUN)
    .option(OUT, 'file to write (default: standard output)')
    .option('--bom', 'begin with a byte order mark, for Excel')
    .action(async (run: string, options: ExportOptions) => {
      const { exportCsv } = await import('./export-gradebook.ts');
      exportCsv(run, options);
    });
}

/** A command that fills scores into a platform's own file. */
function filling(name: string): Command {
  return new Command(name)
    .option('--scale', 'scale the scores to the assignment’s maximum in the gradebook')
    .option('--no-scale', 'write the scores unchanged, even if the gradebook has a different maximum')
    .option('--dry-run', 'show the changes, and write nothing');
}

function canvas(): Command {
  return filling('canvas')
    .description('fill the scores into a gradebook that Canvas exported')
    .argument('<run>', RUN)
    .requiredOption('--roster <file>', 'the file that Canvas exported (Gradebook, Export)')
    .option(
      '--assignment <name>',
      'name or number of the assignment in Canvas (default for a term: the assignment’s title)',
    )
    .option('--key <column>', 'match students only by this column of the Canvas file (default: by any known id)')
    .option('--by <field>', 'field of your grades to match students by: id, email, or another column of your roster')
    .option(OUT, 'file to write (default: standard output)')
    .action(async (run: string, options: CanvasOptions) => {
      const { exportCanvas } = await import('./export-gradebook.ts');
      process.exitCode = exportCanvas(run, options);
    });
}

function moodle(): Command {
  return filling('moodle')
    .description('write grades and feedback to import into Moodle')
    .argument('<run>', RUN)
    .option(
      '--roster <file>',
      'the assignment’s grading worksheet, to fill in (default: write a file for the grade import)',
    )
    .addOption(
      new Option('--by <key>', 'how Moodle’s grade import should identify students')
        .choices(['email', 'id'])
        .default('email'),
    )
    .option(OUT, 'file to write (default: standard output)')
    .option('--bom', 'begin with a byte order mark, for Excel')
    .action(async (run: string, options: MoodleOptions) => {
      const { exportMoodle } = await import('./export-gradebook.ts');
      process.exitCode = exportMoodle(run, options);
    });
}

function autograders(): Command[] {
  const inFolder = (name: GradingSystem, description: string) =>
    autograder(name, description).option('--out <dir>', 'new folder to write', `${name}-autograder`);
  return [
    autograder('gradescope', 'create an autograder for Gradescope, as a zip')
      .option(OUT, 'file to write', 'gradescope-autograder.zip')
      .option(
        '--allow-weaker-sandbox',
        'with --machine native: grade even without namespaces, where student code can reach the network',
      ),
    inFolder('classroom50', 'create an autograder for Classroom 50, as a folder'),
    inFolder('autolab', 'create an autograder for Autolab: autograde-Makefile and autograde.tar'),
  ];
}

function autograder(name: GradingSystem, description: string): Command {
  return addHandoutOptions(new Command(name))
    .description(description)
    .argument('[part...]', 'parts to run (default: grade.parts or ci.parts from the config, or all parts)')
    .option('--solution <dir>', 'your own solution, which has to pass first; it is not exported')
    .option(
      '--timeout <minutes>',
      `the platform’s time limit, before which the autograder ends (default: ${PLATFORMS[name].minutes})`,
    )
    .option('--config <file>', 'config file to include (default: grading.config.json in this folder or above)')
    .option(
      '--course <year>',
      'year of the labs, such as 2026 (default: from the config, or detected from the code in this folder)',
    )
    .action(async (parts: string[], options: AutograderOptions) => {
      const { EXPORTS } = await import('./export-autograder.ts');
      await EXPORTS[name](parts, options);
    });
}
