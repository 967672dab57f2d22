import type { Part } from '../../labs/courses/course.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { parseSeed } from '../../runner/execution/token.ts';
import type { TestOptions } from './options.ts';
import { parseCount } from './parse-count.ts';

const SEEDS_MAX = 100_000;

/** The seeds with which the tests of a plan run. */
export interface Seeds {
  readonly first: number;
  /** Undefined unless an option or the config gives their number. */
  readonly count: number | undefined;
  /** The seeds that the config lists for grading, ascending; undefined if it lists none, or if others are asked for. */
  readonly graded: readonly number[] | undefined;
  /** True if the command line has a say in them. */
  readonly areTyped: boolean;
}

/** @throws LabsError for an invalid seed or count. */
export function seedsFor({ seed, seeds }: TestOptions, config: LoadedConfig, showsOneRun: boolean): Seeds {
  const areTyped = showsOneRun || (seed ?? seeds) !== undefined;
  const graded = areTyped || config.seeds !== undefined ? undefined : config.grade.seeds;
  return {
    first: seed === undefined ? config.seed : parseSeed(seed),
    count: seeds === undefined ? config.seeds : parseCount('--seeds', seeds, SEEDS_MAX),
    graded: graded && [...new Set(graded)].sort((a, b) => a - b),
    areTyped,
  };
}

/**
 * Tells whether grading may use a seed for a part that the command line has left out.
 *
 * @param ran the seeds with which the part has run.
 */
export function lacksGradedSeeds(ran: readonly number[], part: Pick<Part, 'seeds'>, config: LoadedConfig): boolean {
  const { grade, seed, seeds: count = part.seeds } = config;
  const graded = grade.seeds ?? Array.from({ length: count }, (_, place) => seed + place);
  return grade.heldOutSeeds > 0 || graded.some((each) => !ran.includes(each));
}

/** A warning if `labs grade` has seeds that a default run lacks, so that its points may be others. */
export function otherSeedsNote({ areTyped }: Seeds, { grade, seeds }: LoadedConfig): string[] {
  const keys = [
    ...(grade.seeds !== undefined && seeds !== undefined ? ['grade.seeds'] : []),
    ...(grade.heldOutSeeds > 0 ? ['grade.heldOutSeeds'] : []),
  ];
  if (keys.length === 0 || areTyped) return [];
  return [`The class is graded with other seeds (${keys.join(' and ')} in the config), which may give other points.`];
}
