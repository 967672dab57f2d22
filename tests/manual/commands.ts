import type { Command } from 'commander';
import { makeProgram } from '../../src/cli/main.ts';

/** A command and all visible commands below it, in the order of `--help`. */
export function allCommands(command: Command = makeProgram()): Command[] {
  const inner = command.commands.filter((each) => !each.name().startsWith('__'));
  return [command, ...inner.flatMap((each) => allCommands(each))];
}

/** A command's full name, such as `labs export csv`. */
export function wordsOf(command: Command): string {
  return command.parent === null ? command.name() : `${wordsOf(command.parent)} ${command.name()}`;
}
