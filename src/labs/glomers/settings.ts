import { unescape as decode } from 'node:querystring';
import { LabsError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import type { Level } from '../../checker/level.ts';
import { LEVELS, levelCalled } from '../../checker/registry.ts';
import type { Figures } from '../../testkit/lab-test/observations/maelstrom-words.ts';
import { FLAGS, type Flag, type FlagHelp, type Flags } from './flags.ts';
import { TOPOLOGIES } from './topologies.ts';

/** Demands of a challenge for which Maelstrom has no flag. */
export interface Demands {
  /** Is there one partition, which lasts until the last request? Then no later request repairs what it has lost. */
  hasLastingPartition?: boolean;
  targets?: Figures;
  /** Must the writes of transactions reach every node? */
  isReplicated?: boolean;
}

/** Everything that decides a test, besides its workload. */
export interface Settings extends Demands {
  nodes: readonly string[];
  clients: number;
  timeLimitMs: number;
  /** Requests per second, of all clients together. */
  rate: number;
  latencyMs: number;
  latencyDist: (typeof DISTRIBUTIONS)[number];
  topology: keyof typeof TOPOLOGIES;
  hasPartitions: boolean;
  nemesisIntervalMs: number;
  /** Share of the requests that must succeed. */
  availability: number;
  levels: readonly Level[];
  keyCount: number;
  maxTxnLength: number;
  maxWritesPerKey: number;
  /** Arguments of the program. */
  args: readonly string[];
  /** Is a message logged when its sender sends it, and when its receiver gets it? */
  logs: Readonly<Record<'sends' | 'gets', boolean>>;
}

const NODES_MAX = 100;
/** Go has 4 KiB for arguments and environment, and an argument takes at least 16 bytes. */
const ARGUMENT_CHARS_MAX = 200;
const DISTRIBUTIONS = ['constant', 'uniform', 'exponential'] as const;

/** The levels of isolation, by the names that Elle has for them. */
const MODELS: Readonly<Record<string, Level>> = {
  ...Object.fromEntries(
    LEVELS.filter(({ id }) => /(committed|isolation|serializability|repeatable-read)$/.test(id)).map((level) => [
      level.id.replace('serializability', 'serializable'),
      level,
    ]),
  ),
  'strong-serializable': levelCalled('strict-serializability'),
};

/** Reads Maelstrom's flags, with its defaults. @throws LabsError for a value that a flag cannot have. */
export function readSettings(flags: Flags): Settings {
  const helps: Record<Flag, FlagHelp> = FLAGS;
  const text = (flag: Flag) => String(flags[flag] ?? helps[flag].usual ?? '');
  const list = (flag: Flag) => (text(flag) === '' ? [] : text(flag).split(','));
  const count = (flag: Flag, most = 1_000) => parseNumber(flag, text(flag), { least: 1, most, isWhole: true });
  const amount = (flag: Flag, least: number, most: number) => parseNumber(flag, text(flag), { least, most });
  const nodes =
    flags['node-count'] === undefined
      ? checkNames(list('nodes'))
      : Array.from({ length: count('node-count', NODES_MAX) }, (_, i) => `n${i}`);
  const concurrency = text('concurrency').replace(/^(\d+)n$/, (_, each) => String(each * nodes.length));
  const availability = text('availability').replace(/^total$/, '1') || '0';
  return {
    nodes,
    clients: parseNumber('concurrency', concurrency, { least: 1, most: 1_000, isWhole: true }),
    timeLimitMs: amount('time-limit', 0.1, 3_600) * 1_000,
    rate: amount('rate', 0, 100_000),
    latencyMs: amount('latency', 0, 60_000),
    latencyDist: parseChoice('latency-dist', text('latency-dist'), DISTRIBUTIONS),
    topology: parseChoice('topology', text('topology'), namesOf(TOPOLOGIES)),
    hasPartitions: list('nemesis').map((name) => parseChoice('nemesis', name, ['partition'])).length > 0,
    nemesisIntervalMs: amount('nemesis-interval', 0.01, 3_600) * 1_000,
    availability: parseNumber('availability', availability, { least: 0, most: 1 }),
    levels: text('consistency-models')
      .split(',')
      .map((name) => MODELS[parseChoice('consistency-models', name, namesOf(MODELS))]!),
    keyCount: count('key-count'),
    maxTxnLength: count('max-txn-length'),
    maxWritesPerKey: count('max-writes-per-key', 1_000_000),
    args: flags.args === undefined ? [] : parseArguments(text('args')),
    logs: { sends: text('log-net-send') === 'true', gets: text('log-net-recv') === 'true' },
  };
}

export function namesOf<Name extends string>(table: Record<Name, unknown>): Name[] {
  return Object.keys(table) as Name[];
}

export function parseChoice<Name extends string>(flag: Flag, text: string, names: readonly Name[]): Name {
  const name = names.find((each) => each === text);
  if (name !== undefined) return name;
  throw new LabsError('bad-option', `--${flag} cannot be '${text}'`, { hint: suggest(text, names) });
}

function parseNumber(flag: Flag, text: string, range: { least: number; most: number; isWhole?: boolean }): number {
  const { least, most, isWhole = false } = range;
  const value = Number(text);
  if ((isWhole ? /^\d+$/ : /^\d*\.?\d+$/).test(text) && value >= least && value <= most) return value;
  const expected = `a ${isWhole ? 'whole ' : ''}number from ${least} to ${most}`;
  throw new LabsError('bad-option', `--${flag} expects ${expected}, but got '${text}'`, {
    hint: `--${flag}: ${FLAGS[flag].help}`,
  });
}

function parseArguments(text: string): string[] {
  if (text.length <= ARGUMENT_CHARS_MAX) return text.split(',').map((word) => decode(word));
  throw new LabsError(
    'bad-option',
    `the program's arguments take ${text.length} characters, more than ${ARGUMENT_CHARS_MAX}`,
    {
      hint: 'shorten the program’s arguments: they become part of the test’s name',
    },
  );
}

function checkNames(nodes: readonly string[]): readonly string[] {
  const { size } = new Set(nodes.filter((name) => /^(?!c\d+$)\w+$/.test(name)));
  if (size === nodes.length && size > 0 && size <= NODES_MAX) return nodes;
  throw new LabsError('bad-option', `--nodes expects 1 to ${NODES_MAX} different names, but got '${nodes}'`, {
    hint: 'name the nodes with letters and digits, as in n1,n2,n3; names like c1 belong to clients',
  });
}
