import { type Command, Help } from 'commander';
import { examplesText } from '../../report/examples-text.ts';
import { addExamples } from './add-examples.ts';
import { FIRST_STEPS } from './examples.ts';
import { FOR_GO } from './group-help.ts';

const EXAMPLES_MAX = 2;

/** Gives a bare `labs` and `-h` a help of one screen. */
export function shortenHelp(program: Command): void {
  program.configureHelp({ formatHelp: firstSteps });
  for (const command of program.commands) {
    addExamples(command, EXAMPLES_MAX);
    hideRareOptions(command, program.name());
  }
}

function firstSteps(program: Command): string {
  return [
    program.description(),
    ...Object.entries(FIRST_STEPS).map(([users, examples]) => `${users}:\n${examplesText(examples)}`),
    '`labs --help` lists all commands, and `labs help manual` the tutorials.\n',
  ].join('\n\n');
}

/** `groupHelp` has given a heading to each option that few people need. */
function hideRareOptions(command: Command, above: string): void {
  const words = `${above} ${command.name()}`;
  for (const inner of command.commands) hideRareOptions(inner, words);
  const headings = command.options.flatMap(({ helpGroupHeading }) => helpGroupHeading ?? []);
  if (headings.length === 0) return;
  const isLong = headings.some((heading) => heading !== FOR_GO);
  command.configureHelp({
    ...command.configureHelp(),
    ...(isLong && { commandDescription: () => '' }),
    visibleOptions: () => command.options.filter(({ hidden, helpGroupHeading }) => !hidden && !helpGroupHeading),
    formatHelp: (_, helper) =>
      `${Help.prototype.formatHelp.call(helper, command, helper)}\n\`${words} --help\` lists all options.\n`,
  });
}
