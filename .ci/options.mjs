import { parseArgs } from 'node:util';

export const USAGE = `usage: .ci/run                               the gate
       .ci/run --all [OPTION…] [PATH…]      the first group: all tests but the sweeps, or only those below these paths
       .ci/run --release [OPTION…] [PATH…]  the same, and the second group: sweeps, other versions of Go, Wine
options: --minutes N                         start no file after N minutes
         --shard K/N                         run the Kth of N parts, which take about equally long`;

export class UsageError extends Error {}

const FLAG = { type: 'boolean', default: false };

/**
 * @param {string[]} args
 * @returns {{ mode: 'gate' | 'all' | 'release', minutes: number, shard: { index: number, count: number }, paths: string[] }}
 */
export function readOptions(args) {
  const { values, positionals: paths } = parse(args);
  const mode = ['release', 'all'].find((name) => values[name]) ?? 'gate';
  if (mode === 'gate' && args.length > 0)
    throw new UsageError(`the gate always runs whole, so '${args.join(' ')}' needs --all`);
  const minutes = Number(values.minutes ?? Infinity);
  if (!(minutes > 0)) throw new UsageError(`--minutes expects a number above 0, but got '${values.minutes}'`);
  return { mode, minutes, shard: parseShard(values.shard ?? '1/1'), paths };
}

/** @param {string} text */
function parseShard(text) {
  const [, number, count] = (/^(\d+)\/(\d+)$/.exec(text) ?? []).map(Number);
  if (!(number >= 1 && number <= count))
    throw new UsageError(`--shard expects one of several parts, such as 2/4, but got '${text}'`);
  return { index: number - 1, count };
}

/** @param {string[]} args */
function parse(args) {
  try {
    const options = { all: FLAG, release: FLAG, minutes: { type: 'string' }, shard: { type: 'string' } };
    return parseArgs({ args, options, allowPositionals: true });
  } catch (error) {
    throw new UsageError(error.message);
  }
}
