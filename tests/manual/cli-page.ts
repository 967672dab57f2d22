import type { Argument, Command, Option } from 'commander';
import { EXAMPLES } from '../../src/cli/help/examples.ts';
import { makeProgram } from '../../src/cli/main.ts';
import { page, table } from './markdown.ts';

/** The reference of all commands, with the contents of their `--help`. */
export function cliPage(): string {
  const commands = runnable(makeProgram());
  const link = (command: Command) => `[\`${wordsOf(command)}\`](#${wordsOf(command).replaceAll(' ', '-')})`;
  return page(
    '# Commands',
    '`labs COMMAND --help` prints the same text. Every command takes `--no-color`, and the\n[exit codes](../troubleshooting.md#exit-codes) are shared.',
    table(
      ['command', 'purpose'],
      commands.map((command) => [link(command), command.summary() || command.description()]),
    ),
    ...commands.flatMap(section),
  );
}

function runnable(command: Command): Command[] {
  const inner = command.commands.filter((each) => !each.name().startsWith('__'));
  return inner.length === 0 ? [command] : inner.flatMap(runnable);
}

function wordsOf(command: Command): string {
  return command.parent === null ? command.name() : `${wordsOf(command.parent)} ${command.name()}`;
}

function section(command: Command): string[] {
  const help = command.createHelp();
  const words = wordsOf(command);
  const description = command.description();
  const argumentRow = (each: Argument) => [`\`${each.name()}\``, help.argumentDescription(each)];
  const optionRow = (each: Option) => [`\`${each.flags}\``, help.optionDescription(each)];
  const rows = [
    ...command.registeredArguments.map(argumentRow),
    ...command.options.filter(({ hidden }) => !hidden).map(optionRow),
  ];
  const examples = EXAMPLES.filter(([line]) => `${line} `.includes(`${words} `));
  const lines = [`${words} ${command.usage()}`, ...examples.map(([line, purpose]) => `${line}   # ${purpose}`)];
  return [
    `## ${words}`,
    `${description.charAt(0).toUpperCase()}${description.slice(1)}.`,
    ['```sh', ...lines, '```'].join('\n'),
    table(['argument or option', 'meaning'], rows),
  ];
}
