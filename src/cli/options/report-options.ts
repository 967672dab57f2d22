import { type Command, Option } from 'commander';
import type { ReportOptions } from '../../round/plan/options.ts';
import { noteIdleOptions } from './idle-options.ts';

/**
 * The names in `report/registry.ts`. Importing that file would load every format for `labs --help`, so a test compares
 * the two lists.
 */
export const REPORTERS = [
  'text',
  'list',
  'json',
  'junit',
  'github',
  'markdown',
  'gradescope',
  'classroom50',
  'classroom50-release',
  'ctrf',
  'tap',
  'autolab',
  'prairielearn',
  'check50',
  'github-classroom',
] as const;

/** Adds the options for the format and the destination of reports. */
export function addReportOptions(command: Command): Command {
  noteIdleOptions<ReportOptions>(command, ({ reporter, report = [] }) => ({
    metadata:
      ![reporter, ...report].some((each) => /^gradescope(=|$)/.test(each)) &&
      'only the reporter gradescope shows lateness',
  }));
  return command
    .addOption(
      new Option('--reporter <name>', `output format: ${REPORTERS.join(', ')}`).default('text').env('LABS_REPORTER'),
    )
    .option('--output <file>', 'also write the output to a file')
    .option(
      '--report <name=file>',
      'also write a report in another format, such as junit=results.xml; can be repeated',
      collect,
    )
    .option(
      '--metadata <file>',
      'Gradescope’s submission_metadata.json, so that the gradescope report can show whether the work is late',
    );
}

function collect(value: string, previous: string[] = []): string[] {
  return [...previous, value];
}
