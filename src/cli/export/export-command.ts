import { Command, Option } from 'commander';
import { addHandoutOptions } from '../config-options.ts';
import type { AutograderOptions } from './export-autograder.ts';
import type { CanvasOptions, CsvExportOptions, MoodleOptions } from './export-gradebook.ts';

/** `labs export WHAT` */
export function exportCommand(): Command {
  const command = new Command('export').description('export gradebooks and autograders');
  for (const subcommand of [csv(), canvas(), moodle(), gradescope(), classroom50(), autolab()]) {
    // Commander does not pass the settings of a parent on by itself.
    command.addCommand(subcommand.copyInheritedSettings(command).exitOverride());
  }
  return command;
}

const OUT = '--out <file>';
const RUN = 'folder of a run of `labs grade` or of a term, or a run’s grades.json';

function csv(): Command {
  return new Command('csv')
    .description('the grades of a class: one row per submission')
    .argument('<run>', RUN)
    .option(OUT, 'file to write (default: standard output)')
    .option('--bom', 'begin with a byte order mark, for Excel')
    .action(async (run: string, options: CsvExportOptions) => {
      const { exportCsv } = await import('./export-gradebook.ts');
      exportCsv(run, options);
    });
}

/** A command that fills scores into a platform's own file. */
function filling(name: string): Command {
  return new Command(name)
    .option('--scale', 'convert the scores to the points that the assignment has there')
    .option('--no-scale', 'write the scores as they are, even if the assignment has other points')
    .option('--dry-run', 'show the changes, and write nothing');
}

function canvas(): Command {
  return filling('canvas')
    .description('fill the scores into a gradebook that Canvas exported')
    .argument('<run>', RUN)
    .requiredOption('--roster <file>', 'the file that Canvas exported (Gradebook, Export)')
    .option('--assignment <name>', 'name or number of the assignment in Canvas (in a term, default: its title)')
    .option('--key <column>', 'find students by this column alone (default: by all ids that the run knows)')
    .option('--by <field>', 'matching field of your grades: id, email, or another column of your roster')
    .option(OUT, 'file to write (default: standard output)')
    .action(async (run: string, options: CanvasOptions) => {
      const { exportCanvas } = await import('./export-gradebook.ts');
      process.exitCode = exportCanvas(run, options);
    });
}

function moodle(): Command {
  return filling('moodle')
    .description('grades with feedback for Moodle’s import')
    .argument('<run>', RUN)
    .option(
      '--roster <file>',
      'the assignment’s grading worksheet, to fill in (default: write a file for the grade import)',
    )
    .addOption(
      new Option('--by <key>', 'field by which the grade import identifies students')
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

function gradescope(): Command {
  return autograder('gradescope', 'an autograder for Gradescope, as a zip')
    .option('--out <file>', 'file to write', 'gradescope-autograder.zip')
    .action(async (parts: string[], options: AutograderOptions) => {
      const { exportGradescope } = await import('./export-autograder.ts');
      await exportGradescope(parts, options);
    });
}

function classroom50(): Command {
  return autograder('classroom50', 'an autograder for Classroom 50, as a folder')
    .option('--out <dir>', 'new folder to write', 'classroom50-autograder')
    .action(async (parts: string[], options: AutograderOptions) => {
      const { exportClassroom50 } = await import('./export-autograder.ts');
      exportClassroom50(parts, options);
    });
}

function autolab(): Command {
  return autograder('autolab', 'an autograder for Autolab: autograde-Makefile and autograde.tar')
    .option('--out <dir>', 'new folder to write', 'autolab-autograder')
    .action(async (parts: string[], options: AutograderOptions) => {
      const { exportAutolab } = await import('./export-autograder.ts');
      await exportAutolab(parts, options);
    });
}

function autograder(name: string, description: string): Command {
  return addHandoutOptions(new Command(name))
    .description(description)
    .argument('[part...]', 'parts to run (default: ci.parts from the config, or all parts)')
    .option('--config <file>', 'config file to include (default: grading.config.json in this folder or above)');
}
