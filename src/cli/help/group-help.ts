import type { Command, Option } from 'commander';

type Groups = Readonly<Record<string, readonly string[]>>;

/** Headings for the list of commands. A command that is not named here stands under "Commands". */
const COMMAND_GROUPS: Groups = {
  'Grading a class:': [
    'grade',
    'term',
    'merge-reports',
    'worker',
    'report',
    'regrade',
    'diff',
    'verify',
    'selfcheck',
    'export',
  ],
  'Lectures and histories:': ['check', 'compare', 'lecture', 'demo'],
  'Setting up:': ['doctor', 'completion'],
};

/** Headings for the options of the commands that run tests and report. */
const OPTION_GROUPS: Groups = {
  'Code and course:': ['config', 'course', 'submission', 'with'],
  'Finding a bug:': ['verbose', 'inspect', 'html', 'hints', 'check-determinism'],
  'Reports:': ['reporter', 'output', 'report', 'reports', 'metadata'],
  'Untrusted code:': ['host', 'strict-isolation'],
};

/** Divides the long lists of `--help`. */
export function groupHelp({ commands }: Command): void {
  group(commands, COMMAND_GROUPS);
  for (const command of commands) {
    if (['test', 'ci', 'replay'].includes(command.name())) group(command.options, OPTION_GROUPS);
  }
}

function group(items: readonly (Command | Option)[], groups: Groups): void {
  for (const [heading, names] of Object.entries(groups)) {
    for (const item of items) if (names.includes(item.name())) item.helpGroup(heading);
  }
}
