import type { Command, Option } from 'commander';

type Groups = Readonly<Record<string, readonly string[]>>;

/** Headings for the list of commands. Commander orders both headings and commands as `main.ts` adds them. */
const COMMAND_GROUPS: Groups = {
  'Start here:': ['test', 'explain', 'ui', 'init', 'demo', 'doctor'],
  'More testing and debugging:': ['list', 'replay', 'shrink', 'fuzz', 'go', 'maelstrom', 'ci', 'completion'],
  'Grading a class:': ['grade', 'regrade', 'verify', 'diff', 'report', 'export', 'term', 'merge-reports', 'worker'],
  'Lectures and tools:': ['lecture', 'compare', 'check', 'selfcheck', 'cache'],
};

const CODE_AND_COURSE = ['config', 'course', 'submission', 'with'];
const VERDICT = ['suite', 'strict', 'race', 'no-race'];

const OF_RUNS: Groups = {
  'Choosing runs:': ['run', 'test', 'seed', 'jobs'],
  'What counts as a failure:': VERDICT,
  'Debugging:': ['inspect', 'html', 'hints', 'check-determinism'],
  'Code and course:': CODE_AND_COURSE,
  'Reports for other programs:': ['reporter', 'output', 'report', 'reports', 'metadata'],
  'Untrusted code:': ['host', 'strict-isolation'],
};

const OF_ONE_RUN: Groups = { 'As in labs test:': [...VERDICT, ...CODE_AND_COURSE] };

/** Command → headings for its less common options. The others come first, under "Options". */
const OPTION_GROUPS: Readonly<Record<string, Groups>> = {
  test: OF_RUNS,
  ci: OF_RUNS,
  replay: OF_RUNS,
  explain: { 'Coverage:': ['coverage', 'lcov', 'coverprofile', 'jobs'], ...OF_ONE_RUN },
  shrink: OF_ONE_RUN,
  fuzz: OF_ONE_RUN,
  ui: { 'For course staff:': ['lecture', 'class', 'allow-weaker-jail'], ...OF_ONE_RUN },
  grade: {
    'What counts as a failure:': VERDICT,
    'Continuing a run:': ['keep-policy', 'fresh', 'forget', 'keep-time'],
    'Secrecy:': ['secret-file', 'anonymous', 'no-anonymous'],
    'Machines:': ['jobs', 'shard', 'timings', 'redis', 'strict-isolation', 'allow-weaker-jail'],
  },
};

/** Divides the long lists of `--help`, so that the few commands and options that everybody needs come first. */
export function groupHelp(program: Command): void {
  program.commandsGroup('More testing and debugging:').helpCommand('help [command]', 'show a command’s options');
  group(program.commands, COMMAND_GROUPS);
  for (const command of program.commands) {
    const groups = OPTION_GROUPS[command.name()];
    if (groups === undefined) continue;
    group(command.options, groups);
    // Commander prints the headings in the order of their first options.
    const rank = ({ helpGroupHeading = '' }: Option) => Object.keys(groups).indexOf(helpGroupHeading);
    (command.options as Option[]).sort((a, b) => rank(a) - rank(b));
  }
}

function group(items: readonly (Command | Option)[], groups: Groups): void {
  for (const [heading, names] of Object.entries(groups)) {
    for (const item of items) if (names.includes(item.name())) item.helpGroup(heading);
  }
}
