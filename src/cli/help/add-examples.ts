import { type Command, Help } from 'commander';
import { windowColumns } from '../window-columns.ts';
import { EXAMPLES, type Example } from './examples.ts';
import { firstHeading } from './group-help.ts';

/** Adds examples to the help of a command and its subcommands. The examples end the first screen, above the rarer options. */
export function addExamples(command: Command, most = Infinity, words: string = `labs ${command.name()}`): void {
  const own = EXAMPLES.filter(([line]) => `${line} `.includes(`${words} `)).slice(0, most);
  command.configureHelp({
    ...command.configureHelp(),
    formatItemList: (heading, items, helper) => [
      ...Help.prototype.formatItemList.call(helper, heading, items, helper),
      ...(own.length > 0 && heading === firstHeading(command) ? ['Examples:', examplesText(own), ''] : []),
    ],
  });
  for (const inner of command.commands) addExamples(inner, most, `${words} ${inner.name()}`);
}

/** Command lines with comments: beside them if there is room, else above them. */
export function examplesText(examples: readonly Example[]): string {
  const width = Math.max(...examples.map(([line]) => line.length));
  const beside = examples.map(([line, purpose]) => `  ${line.padEnd(width)}  # ${purpose}`);
  const fits = beside.every(({ length }) => length <= (windowColumns() ?? Number.POSITIVE_INFINITY));
  return (fits ? beside : examples.map(([line, purpose]) => `  # ${purpose}\n  ${line}`)).join('\n');
}
