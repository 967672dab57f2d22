import { parseArgs } from 'node:util';

export const USAGE = `usage: .ci/run                                  the gate
       .ci/run --all [--minutes N] [PATH…]      the hour’s tests, or only those below these paths
       .ci/run --release [--minutes N] [PATH…]  the same, and the second group: sweeps, other versions of Go, Wine`;

export class UsageError extends Error {}

const FLAG = { type: 'boolean', default: false };

/**
 * @param {string[]} args
 * @returns {{ mode: 'gate' | 'all' | 'release', minutes: number, paths: string[] }}
 */
export function readOptions(args) {
  const { values, positionals: paths } = parse(args);
  const mode = ['release', 'all'].find((name) => values[name]) ?? 'gate';
  if (mode === 'gate' && (paths.length > 0 || values.minutes !== undefined))
    throw new UsageError(`the gate always runs whole, so '${args.join(' ')}' needs --all`);
  const minutes = Number(values.minutes ?? Infinity);
  if (!(minutes > 0)) throw new UsageError(`--minutes expects a number above 0, but got '${values.minutes}'`);
  return { mode, minutes, paths };
}

/** @param {string[]} args */
function parse(args) {
  try {
    const options = { all: FLAG, release: FLAG, minutes: { type: 'string' } };
    return parseArgs({ args, options, allowPositionals: true });
  } catch (error) {
    throw new UsageError(error.message);
  }
}
