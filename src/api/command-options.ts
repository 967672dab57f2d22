import { existsSync } from 'node:fs';

/** Except for `cwd`, these are the options of `labs test` with the same names. */
export interface CommandOptions {
  /** The folder in which the command runs. */
  cwd?: string;
  submission?: string;
  config?: string;
  course?: string;
  seed?: number;
  seeds?: number;
  jobs?: number;
}

const FLAGS: readonly string[] = [
  'submission',
  'config',
  'course',
  'seed',
  'seeds',
  'jobs',
] satisfies (keyof CommandOptions)[];

/**
 * The options as words of a command line.
 *
 * @param caller the function that has received the options.
 * @param further the names of its other options.
 * @throws for an unknown option, or a folder that does not exist.
 */
export function flagsOf(caller: string, { cwd, ...flags }: CommandOptions, further: readonly string[] = []): string[] {
  const words = Object.entries(flags).flatMap(([key, value]) => {
    if (!FLAGS.includes(key))
      throw new TypeError(`${caller} has no option '${key}'; it has ${['cwd', ...further, ...FLAGS].join(', ')}`);
    return value === undefined ? [] : `--${key}=${value}`;
  });
  if (cwd !== undefined && !existsSync(cwd)) throw new Error(`${caller} cannot run in ${cwd}: there is no such folder`);
  return words;
}
