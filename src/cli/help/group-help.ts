import type { Command, Option } from 'commander';

type Groups = Readonly<Record<string, readonly string[]>>;

/** Headings for the list of commands. Commander orders both headings and commands as `main.ts` adds them. */
const COMMAND_GROUPS: Groups = {
  'Start here:': ['test', 'explain', 'ui', 'init', 'demo', 'doctor'],
  'More testing and debugging:': ['list', 'replay', 'shrink', 'fuzz', 'go', 'maelstrom', 'ci', 'completion', 'help'],
  'Grading a class:': ['grade', 'regrade', 'verify', 'diff', 'report', 'export', 'term', 'merge-reports', 'worker'],
  'Lectures and tools:': ['lecture', 'compare', 'check', 'selfcheck', 'cache'],
};

const LOG: Groups = { 'Filtering the log:': ['server', 'from', 'to', 'no-fold'] };
const VERDICT: Groups = {
  'What counts as a failure:': ['suite', 'no-originals', 'strict', 'no-strict', 'race', 'no-race'],
};
const CACHING: Groups = { 'Caching:': ['no-cache', 'no-cached-results', 'no-background'] };
const CODE: Groups = {
  'Code and course:': ['config', 'course', 'submission', 'with', 'handout', 'student-files', 'machine', 'real-clock'],
};
const REPORTS: Groups = {
  'Reports for other programs:': ['reporter', 'output', 'report', 'reports', 'metadata', 'stop-after'],
};
const MACHINES: Groups = {
  'Machines:': ['jobs', 'shard', 'timings', 'redis', 'strict-isolation', 'allow-weaker-jail'],
};
const SANDBOX: Groups = { 'Untrusted code:': ['host', 'strict-isolation', 'allow-weaker-sandbox'] };

const OF_RUNS: Groups = {
  'Choosing runs:': ['run', 'seed'],
  ...LOG,
  ...VERDICT,
  'Debugging:': ['inspect', 'html', 'hints', 'check-determinism'],
  ...CACHING,
  ...CODE,
  ...REPORTS,
  ...SANDBOX,
};

const OF_AUTOGRADERS: Groups = { ...CODE, ...SANDBOX };

/** The headings for each command's less common options. The other options come first, under "Options". */
const OPTION_GROUPS: Readonly<Record<string, Groups>> = {
  test: OF_RUNS,
  ci: OF_RUNS,
  replay: OF_RUNS,
  explain: {
    'Looking closer:': ['at', 'line', 'lines'],
    ...LOG,
    'Coverage:': ['coverage', 'lcov', 'coverprofile', 'jobs'],
    ...VERDICT,
    ...CACHING,
    ...CODE,
    ...SANDBOX,
  },
  list: { ...VERDICT, ...CODE },
  shrink: { ...VERDICT, ...CODE, ...SANDBOX },
  fuzz: { ...VERDICT, ...CODE, ...SANDBOX },
  ui: { ...VERDICT, ...CODE, ...SANDBOX, 'For course staff:': ['lecture', 'class', 'allow-weaker-jail'] },
  'go test': {
    'Choosing and running tests:': ['skip', 'list', 'short', 'shuffle', 'timeout', 'parallel', 'jobs'],
    'Building:': ['machine', 'real-clock', 'edition', 'tags', 'vet', 'C'],
    'Output:': ['json', 'fullpath'],
  },
  maelstrom: {
    'Nodes and clients:': ['nodes', 'time-limit', 'concurrency', 'rate', 'availability'],
    'Network:': ['latency', 'latency-dist', 'topology', 'nemesis', 'nemesis-interval'],
    'Keys and transactions:': ['consistency-models', 'key-count', 'max-txn-length', 'max-writes-per-key'],
    'Choosing runs:': ['test-count', 'seed', 'jobs'],
    'Debugging:': ['log-net-send', 'log-net-recv', 'html'],
    ...REPORTS,
    ...SANDBOX,
  },
  grade: {
    'Terms, deadlines and appeals:': ['assignment', 'extensions', 'adjustments'],
    ...CODE,
    ...VERDICT,
    'Grading into an existing run folder:': ['keep-policy', 'fresh', 'forget', 'keep-time'],
    'Secrecy:': ['secret-file', 'anonymous', 'no-anonymous'],
    ...MACHINES,
    ...REPORTS,
  },
  regrade: {
    'Terms and deadlines:': ['assignment', 'late-policy'],
    ...CODE,
    ...VERDICT,
    'Secrecy:': ['secret-file'],
    ...MACHINES,
    ...REPORTS,
  },
  verify: { ...CODE, ...MACHINES, ...REPORTS },
  'export canvas': { 'Matching students:': ['key', 'by'] },
  'export gradescope': OF_AUTOGRADERS,
  'export classroom50': OF_AUTOGRADERS,
  'export autolab': OF_AUTOGRADERS,
  lecture: { 'Teaching material:': ['questions', 'slides'] },
  check: {
    'Reading the history:': ['format', 'initial', 'total-amount', 'allow-negative-balances'],
    'Limits:': ['max-steps', 'max-memory'],
    ...REPORTS,
  },
  selfcheck: { 'Further seeds:': ['part-seeds', 'reference-seeds'] },
  compare: {
    'Experiments:': ['role', 'papers', 'plant'],
    'Load and seeds:': ['clients', 'requests', 'rate', 'sweep', 'seed', 'seeds'],
    ...CODE,
    ...REPORTS,
  },
};

/** The heading of the list that everybody needs in a command's help. */
export function firstHeading({ commands }: Command): string {
  return commands.length === 0 ? 'Options:' : 'Commands:';
}

/** Divides the long lists of `--help`, so that the few commands and options that everybody needs come first. */
export function groupHelp(program: Command): void {
  group(program.commands, COMMAND_GROUPS);
  for (const command of program.commands.flatMap((each) => [each, ...each.commands])) {
    const groups =
      OPTION_GROUPS[command.parent === program ? command.name() : `${command.parent?.name()} ${command.name()}`];
    if (groups === undefined) continue;
    group(command.options, groups);
    // Commander prints the headings in the order of their first options.
    const names = Object.values(groups).flat();
    const rank = (option: Option) => names.indexOf(option.name());
    (command.options as Option[]).sort((a, b) => rank(a) - rank(b));
  }
}

function group(items: readonly (Command | Option)[], groups: Groups): void {
  for (const [heading, names] of Object.entries(groups)) {
    for (const item of items) if (names.includes(item.name())) item.helpGroup(heading);
  }
}
