import { type Command, Help } from 'commander';
import type { Example } from '../../report/examples-text.ts';
import { examplesText } from '../../report/examples-text.ts';
import { EXAMPLES, GO_EXAMPLES } from './examples.ts';
import { FOR_GO, firstHeading } from './group-help.ts';

/** Adds examples to the help of a command and its subcommands. The examples end the first screen, above the rarer options. Those for Go follow Go's options. */
export function addExamples(command: Command, most = Infinity, words: string = `labs ${command.name()}`): void {
  const byHeading = new Map([
    [firstHeading(command), { title: 'Examples:', examples: examplesOf(words, EXAMPLES).slice(0, most) }],
    [FOR_GO, { title: 'Examples for Go:', examples: examplesOf(words, GO_EXAMPLES) }],
  ]);
  command.configureHelp({
    ...command.configureHelp(),
    formatItemList(heading, items, helper) {
      const { title = '', examples = [] } = byHeading.get(heading) ?? {};
      const list = Help.prototype.formatItemList.call(helper, heading, items, helper);
      return list.length > 0 && examples.length > 0 ? [...list, title, examplesText(examples), ''] : list;
    },
  });
  for (const inner of command.commands) addExamples(inner, most, `${words} ${inner.name()}`);
}

/** The examples that run a command, such as `labs export csv`. */
function examplesOf(words: string, examples: readonly Example[]): Example[] {
  return examples.filter(([line]) => `${line} `.includes(`${words} `));
}
