import { readFileSync } from 'node:fs';
import { Argument, Command } from 'commander';
import { packagePath } from '../../base/package-path.ts';

/** `labs completion SHELL` */
export function completionCommand(): Command {
  return new Command('completion')
    .description('print a shell completion script')
    .addArgument(new Argument('<shell>', 'your shell').choices(['bash', 'zsh', 'fish']))
    .action((shell: string) => {
      process.stdout.write(readFileSync(packagePath('templates', 'completion', `labs.${shell}`)));
    });
}

/** `labs __complete -- WORD…`, which those scripts call for each press of Tab. */
export function completeCommand(program: Command): Command {
  return new Command('__complete').argument('[word...]').action(async (words: string[]) => {
    const { completions } = await import('./completions.ts');
    for (const word of await completions(program, words)) console.log(word);
  });
}
