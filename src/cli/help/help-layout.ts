import { Help, type HelpConfiguration } from 'commander';
import { wrapText } from '../../base/wrap-text.ts';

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
