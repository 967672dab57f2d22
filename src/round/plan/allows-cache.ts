import { profiling } from '../../base/engine-options.ts';

export interface CacheOptions {
  /** False with `--no-cache`. */
  cache?: boolean;
  /** False with `--no-cached-results`. */
  cachedResults?: boolean;
}

/** Tells whether a command may read and store results and explanations. Some commands have the variable, but no option. */
export function allowsCache({ cache = true, cachedResults = true }: CacheOptions): boolean {
  return cache && cachedResults && process.env.LABS_NO_CACHE === undefined && allowsReuse();
}

/** In CI and under the profiler, a command does all of its work itself. */
export function allowsReuse(): boolean {
  return !isInCi() && profiling().length === 0;
}

export function isInCi(): boolean {
  return !['', '0', 'false'].includes(process.env.CI ?? '');
}
