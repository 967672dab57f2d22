import { Command, Option } from 'commander';
import { addConfigOptions } from '../options/config-options.ts';
import type { TermOptions } from './run-term.ts';

/** `labs term [folder]` */
export function termCommand(): Command {
  const command = new Command('term')
    .description('show the scores and late days of all assignments')
    .argument('[folder]', 'the term’s folder, which you gave to `labs grade` as --out', 'labs-grades')
    .addOption(new Option('--reporter <name>', 'output format').choices(['text', 'json']).default('text'));
  return addConfigOptions(command).action(async (folder: string, options: TermOptions) => {
    const { runTerm } = await import('./run-term.ts');
    const { withStaffConfig } = await import('../../class/config/staff-config.ts');
    process.exitCode = await runTerm(folder, withStaffConfig(options, [folder]));
  });
}
