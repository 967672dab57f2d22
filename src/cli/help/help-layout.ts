import { type Command, Help, type HelpConfiguration } from 'commander';
import { groupBy } from '../../base/group-by.ts';
import { packagePath } from '../../base/package-path.ts';
import { wrapText } from '../../base/wrap-text.ts';
import { USERS } from './group-help.ts';

const TERM_COLUMNS_MAX = 20;

/** Commander stops wrapping when one option is long. Here such an option gets a line of its own. */
export const HELP_LAYOUT: HelpConfiguration = {
  subcommandTerm: (command) => command.name(),
  padWidth: (command, helper) => Math.min(TERM_COLUMNS_MAX, Help.prototype.padWidth.call(helper, command, helper)),
  formatItem(term, width, description, { helpWidth = 80 }) {
    if (description === '') return `  ${term}`;
    const [above, beside] = term.length > width ? [`  ${term}\n`, ''] : ['', term];
    return above + wrapText(`  ${beside.padEnd(width)}  `, description, helpWidth);
  },
};

/** The text of `labs --help`. It describes the commands that each kind of user needs, and only names the others. */
export function listCommands(program: Command, helper: Help): string {
  const width = helper.padWidth(program, helper);
  const described = (command: Command) => helper.formatItem(command.name(), width, command.description(), helper);
  const sections = [...groupBy(helper.visibleCommands(program), (command) => command.helpGroup())];
  const ofUsers = sections.filter(([heading]) => heading in USERS);
  const others = sections.filter(([heading]) => !(heading in USERS));
  const headingWidth = Math.max(...others.map(([heading]) => heading.length));
  const named = others.map(([heading, commands]) =>
    wrapText(`  ${heading.padEnd(headingWidth)}  `, commands.map((each) => each.name()).join(', '), helper.helpWidth),
  );
  const options = helper
    .visibleOptions(program)
    .map((option) => helper.formatItem(option.flags, width, option.description, helper));
  return `${[
    `Usage: ${helper.commandUsage(program)}`,
    program.description(),
    ...ofUsers.map(([heading, commands]) => [heading, ...commands.map(described)].join('\n')),
    ['Other commands, which `labs COMMAND --help` describes:', ...named].join('\n'),
    ['Options:', ...options].join('\n'),
    `Tutorials and manual: run \`labs help manual\`, or open\n  ${packagePath('docs/README.md')}`,
  ].join('\n\n')}\n`;
}
