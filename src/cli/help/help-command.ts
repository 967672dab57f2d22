import { Command } from 'commander';

/** `labs help [topic…]` */
export function helpCommand(): Command {
  return new Command('help')
    .description('show a page of the manual, a lab’s instructions, or a command’s options')
    .argument('[topic...]', 'a page, a lab, a part or a command; any other word is looked up in the manual')
    .option('--course <year>', 'year of the labs’ instructions (default: from the config or your code, or 2022)')
    .action(async (words: string[], options: { course?: string }, command: Command) => {
      const { runHelp } = await import('./run-help.ts');
      runHelp(words, options, command.parent ?? command);
    });
}
