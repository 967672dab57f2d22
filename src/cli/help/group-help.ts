import type { Command, Option } from 'commander';

type Groups = Readonly<Record<string, readonly string[]>>;

/** The last heading of a help. A reader who writes TypeScript needs nothing below it. */
export const FOR_GO = 'For Go:';

/** The commands that each kind of user needs. Both headings and commands appear in the order in which `main.ts` adds them. */
export const USERS: Groups = {
  'Students:': ['init', 'help', 'list', 'test', 'explain', 'ui', 'compare', 'demo', 'doctor'],
  'TAs:': ['grade', 'regrade', 'export'],
  'CI:': ['ci'],
};

const OTHER_COMMANDS: Groups = {
  'Debugging:': ['replay', 'shrink', 'fuzz'],
  'Grading:': ['verify', 'diff', 'report', 'term', 'merge-reports', 'worker'],
  'Beyond the labs:': ['lecture', 'check', 'maelstrom'],
  'Maintenance:': ['selfcheck', 'cache', 'completion'],
  [FOR_GO]: ['go'],
};

/** The options that only code in Go needs, in whichever command has them. */
const GO_OPTIONS = [
  ...['go', 'example-class', 'run', 'no-originals', 'race', 'no-race', 'coverprofile'],
  ...['handout', 'student-files', 'machine', 'real-clock'],
];
/** In any other command, `--allow-weaker-sandbox` is only about Go's native machine. */
const OF_CLASSES = ['grade', 'regrade', 'verify', 'worker', 'ui'];

const LOG: Groups = { 'Filtering the log:': ['server', 'from', 'to', 'no-fold'] };
const VERDICT: Groups = {
  'What counts as a failure:': ['suite', 'strict', 'no-strict'],
};
const CACHING: Groups = { 'Caching:': ['no-cache', 'no-cached-results', 'no-background'] };
const CODE: Groups = {
  'Code and course:': ['config', 'course', 'submission', 'with'],
};
const REPORTS: Groups = {
  'Reports for other programs:': ['reporter', 'output', 'report', 'reports', 'metadata', 'stop-after'],
};
const COMPUTERS: Groups = {
  'Computers:': ['jobs', 'shard', 'timings', 'redis', 'strict-isolation', 'allow-weaker-sandbox'],
};
const SANDBOX: Groups = { 'Untrusted code:': ['host', 'strict-isolation'] };

const OF_RUNS: Groups = {
  'Choosing runs:': ['seed'],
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
    'Coverage:': ['coverage', 'lcov', 'jobs'],
    ...VERDICT,
    ...CACHING,
    ...CODE,
    ...SANDBOX,
  },
  list: { ...VERDICT, ...CODE },
  shrink: { ...VERDICT, ...CODE, ...SANDBOX },
  fuzz: { ...VERDICT, ...CODE, ...SANDBOX },
  ui: { ...VERDICT, ...CODE, ...SANDBOX, 'For course staff:': ['lecture', 'class', 'allow-weaker-sandbox'] },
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
    ...COMPUTERS,
    ...REPORTS,
  },
  regrade: {
    'Terms and deadlines:': ['assignment', 'late-policy'],
    ...CODE,
    ...VERDICT,
    'Secrecy:': ['secret-file'],
    ...COMPUTERS,
    ...REPORTS,
  },
  verify: { ...CODE, ...COMPUTERS, ...REPORTS },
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
  group(program.commands, { ...USERS, ...OTHER_COMMANDS });
  for (const command of program.commands.flatMap((each) => [each, ...each.commands])) {
    const words = command.parent === program ? command.name() : `${command.parent?.name()} ${command.name()}`;
    const forGo = OF_CLASSES.includes(words) ? GO_OPTIONS : [...GO_OPTIONS, 'allow-weaker-sandbox'];
    const groups = { ...OPTION_GROUPS[words], ...(words !== 'go test' && { [FOR_GO]: forGo }) };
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
