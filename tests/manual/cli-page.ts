import { type Argument, type Command, Help, type Option } from 'commander';
import { groupBy } from '../../src/base/group-by.ts';
import { FOR_GO } from '../../src/cli/help/group-help.ts';
import { allCommands, wordsOf } from './commands.ts';
import { page, table } from './markdown.ts';

const HELP = new Help();

/** An option is described only once if at least this many commands describe it in the same words. */
const SHARED_BY_MIN = 2;

/** The environment variables that stand for no option. */
const VARIABLES = [
  ['LABS_MACHINE', 'the default for `--machine`; a token or a run folder keeps its own machine'],
  ['LABS_SEED', 'the default for `-seed` in `labs go test`'],
  ['LABS_COURSE_SECRET', 'the course’s secret, if you do not give `--secret-file`'],
  ['LABS_NO_WRAP=1', 'do not wrap long lines, for editors that read the output'],
  ['LABS_ENDS_WITH_INPUT=1', 'end the command when the pipe to its standard input closes; `runTests` sets this'],
  [
    'LABS_GO_REWRITE=off',
    'skip our optimization of compiled Go code; try this if you think that `labs` runs your code incorrectly',
  ],
  ['LABS_PROFILE', 'folder in which to write CPU profiles of `labs` itself'],
  ['PAGER', 'the program that shows long help in a terminal (default: `less`); an empty value turns it off'],
  ['NO_COLOR=1', 'like `--no-color`'],
  ['CI=true', 'like `--no-cached-results --no-background`'],
  ['XDG_CACHE_HOME', 'folder that holds the cache, in a subfolder `labs` (default: `~/.cache`)'],
];

/** The reference of all commands, with the descriptions of their `--help`. */
export function cliPage(): string {
  const commands = allCommands().filter((each) => each.commands.length === 0);
  const options = commands.flatMap(optionsOf);
  const shared = sharedAmong(options);
  const link = (command: Command) => `[\`${wordsOf(command)}\`](#${wordsOf(command).replaceAll(' ', '-')})`;
  const groups = groupBy(commands, (each) => each.helpGroup() || each.parent?.helpGroup());
  return page(
    '# Commands',
    [
      'This page lists every command and option; `labs COMMAND --help` also has examples, and describes the rarer options. The',
      '[shared options](#shared-options) and [environment variables](#environment-variables) are at the end.',
      'Troubleshooting explains the [exit codes](../troubleshooting.md#exit-codes).',
    ].join('\n'),
    [...groups].map(([heading, own]) => `- **${heading}** ${own.map(link).join(', ')}`).join('\n'),
    ...commands.flatMap((command) => section(command, shared)),
    '## Shared options',
    'Each command’s section says which of these options it accepts. Every command accepts `--no-color` and `--help`; `-h` shows only the everyday options.',
    table(['option', 'meaning'], shared.map(rowOf)),
    '## Environment variables',
    table(['variable', 'meaning'], variableRows(options)),
  );
}

function optionsOf(command: Command): Option[] {
  return command.options.filter(({ hidden }) => !hidden);
}

/** The options that a long `--help` has below its first screen. */
function rarerOptionsOf(command: Command): Option[] {
  const grouped = optionsOf(command).filter(({ helpGroupHeading }) => helpGroupHeading !== undefined);
  return grouped.some(({ helpGroupHeading }) => helpGroupHeading !== FOR_GO) ? grouped : [];
}

function usageOf(argument: Argument): string {
  const name = `${argument.name()}${argument.variadic ? '...' : ''}`;
  return argument.required ? `<${name}>` : `[${name}]`;
}

function rowOf(option: Option): string[] {
  return [`\`${option.flags}\``, HELP.optionDescription(option)];
}

function textOf(option: Option): string {
  return rowOf(option).join();
}

/** If one name has several meanings, only the first common meaning is shared, so that the name leads to a single row. */
function sharedAmong(options: readonly Option[]): Option[] {
  const common = [...groupBy(options, textOf).values()].filter(({ length }) => length >= SHARED_BY_MIN);
  return [...groupBy(common.flat(), ({ long }) => long).values()].map(([first]) => first);
}

function section(command: Command, shared: readonly Option[]): string[] {
  const words = wordsOf(command);
  const description = command.description();
  const isShared = (option: Option) => shared.map(textOf).includes(textOf(option));
  const options = optionsOf(command);
  const own = options.filter((each) => !isShared(each));
  const rare = own.filter((each) => rarerOptionsOf(command).includes(each));
  const names = (label: string, some: readonly Option[]) =>
    some.length === 0
      ? []
      : [`${label}: ${some.map(({ flags, short }) => `\`${/--[\w-]+/.exec(flags) ?? short}\``).join(', ')}`];
  const rows = [
    ...command.registeredArguments.map((each) => [`\`${usageOf(each)}\``, HELP.argumentDescription(each)]),
    ...own.filter((each) => !rare.includes(each)).map(rowOf),
  ];
  return [
    `## ${words}`,
    `${description.charAt(0).toUpperCase()}${description.slice(1)}.`,
    ...(rows.length > 0 ? [table(['argument', 'meaning'], rows)] : []),
    ...names('Rarer options', rare),
    ...names('[Shared options](#shared-options)', options.filter(isShared)),
  ];
}

function variableRows(options: readonly Option[]): string[][] {
  const ofOptions = options
    .filter(({ envVar }) => envVar !== undefined)
    .map(({ envVar, long, required }): [string, string] =>
      required
        ? [`${envVar}`, `the default for \`${long}\`, in the commands that share this option`]
        : [`${envVar}=1`, `like \`${long}\``],
    );
  return [...new Map(ofOptions), ...VARIABLES].map(([name, meaning]) => [`\`${name}\``, meaning]);
}
