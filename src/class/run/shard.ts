import { LabsError } from '../../base/errors.ts';
import { groupBy } from '../../base/group-by.ts';
import { type GradeSpec, hasReferee } from '../record/grade-spec.ts';
import type { Unit } from '../record/units.ts';

/** One of the parts into which a run is split. */
export interface Shard {
  /** Number of the shard, from 1. */
  index: number;
  count: number;
}

const SHARDS_MAX = 10_000;

/**
 * The environment variables in which schedulers give a job's number and the count of jobs, with the number of the first
 * job.
 */
const SCHEDULERS = [
  { name: 'Slurm', index: 'SLURM_ARRAY_TASK_ID', first: 'SLURM_ARRAY_TASK_MIN', count: 'SLURM_ARRAY_TASK_COUNT' },
  { name: 'Kubernetes', index: 'JOB_COMPLETION_INDEX', first: 0, count: 'JOB_COMPLETIONS' },
  { name: 'GitLab', index: 'CI_NODE_INDEX', first: 1, count: 'CI_NODE_TOTAL' },
  { name: 'Buildkite', index: 'BUILDKITE_PARALLEL_JOB', first: 0, count: 'BUILDKITE_PARALLEL_JOB_COUNT' },
] as const;

/**
 * Reads `2/8`; or `auto`, which takes the numbers from the environment of a Slurm array, an indexed Kubernetes job,
 * GitLab's or Buildkite's parallel jobs; or `auto/8`, where the environment knows the number but not the count.
 *
 * @throws LabsError for anything else, and for numbers that make no sense.
 */
export function parseShard(text: string, environment: Readonly<Record<string, string | undefined>>): Shard {
  const explicit = /^(\d+)\/(\d+)$/.exec(text);
  if (explicit !== null) return checked({ index: Number(explicit[1]), count: Number(explicit[2]) }, text);
  const auto = /^auto(?:\/(\d+))?$/.exec(text);
  if (auto === null) throw badShard(text);
  const refusal = (problem: string, hint: string) =>
    new LabsError('bad-shard', `--shard ${text}: ${problem}`, { hint });
  for (const { name, index, first, count } of SCHEDULERS) {
    const number = environment[index];
    if (number === undefined) continue;
    const total = auto[1] ?? environment[count];
    if (total === undefined) {
      const problem = `${name} gives the number of this job (${index}=${number}), but not the number of jobs`;
      throw refusal(problem, `add it: --shard auto/COUNT, or set ${count}`);
    }
    // `--array=5` repeats one task, and `--array=1-7:2` some: Slurm's count is then not that of the shards.
    const [least, most] = [Number(environment.SLURM_ARRAY_TASK_MIN), Number(environment.SLURM_ARRAY_TASK_MAX)];
    const isPart = most - least + 1 !== Number(total) || (least > 1 && least === most);
    if (name === 'Slurm' && most >= 0 && isPart && (auto[1] === undefined || least > 1)) {
      const problem = `Slurm’s array from ${least} to ${most} seems to hold only some of the shards`;
      throw refusal(problem, 'give the numbers yourself: --shard $SLURM_ARRAY_TASK_ID/COUNT');
    }
    const start = typeof first === 'number' ? first : Number(environment[first] ?? 0);
    return checked({ index: Number(number) - start + 1, count: Number(total) }, `${number} of ${total} (${name})`);
  }
  const hint = `expected one of ${SCHEDULERS.map(({ index }) => index).join(', ')}; or give it yourself: --shard 2/8`;
  throw refusal('the environment does not contain the number of this job', hint);
}

function checked(shard: Shard, text: string): Shard {
  const { index, count } = shard;
  const isSound =
    Number.isInteger(index) && Number.isInteger(count) && index >= 1 && index <= count && count <= SHARDS_MAX;
  if (!isSound) throw badShard(text);
  return shard;
}

function badShard(text: string): LabsError {
  return new LabsError(
    'bad-shard',
    `--shard expects INDEX/TOTAL, such as 2/8 for the second of eight shares of the grading, but got '${text}'`,
    {
      hint: 'INDEX is from 1 to TOTAL; --shard auto takes both from the environment of a CI job or job scheduler',
    },
  );
}

/**
 * The units of one shard, in the order of `units`. The units are dealt out longest first, each to the shard with the
 * least work so far, so that all shards take about as long. Every unit is in exactly one shard, provided that all
 * shards are made from the same units and times.
 *
 * @param expectedMs time that a unit will take, in any measure.
 * @param bundle gives the same text for units that have to be in one shard.
 */
export function unitsOfShard(
  units: readonly Unit[],
  { index, count }: Shard,
  expectedMs: (unit: Unit) => number,
  bundle: (unit: Unit) => string = ({ key }) => key,
): Unit[] {
  const byTime = [...groupBy(units, bundle)]
    .map(([key, bundled]) => ({ key, bundled, ms: bundled.reduce((sum, unit) => sum + expectedMs(unit), 0) }))
    .sort((a, b) => b.ms - a.ms || (a.key < b.key ? -1 : 1));
  const loads = new Array<number>(count).fill(0);
  const own = new Set<Unit>();
  for (const { bundled, ms } of byTime) {
    const least = loads.indexOf(Math.min(...loads));
    loads[least] = (loads[least] ?? 0) + ms;
    if (least === index - 1) for (const unit of bundled) own.add(unit);
  }
  return units.filter((unit) => own.has(unit));
}

/** A failure makes its test's later seeds needless. The referee needs all results of a submission's package, and those of its ports. */
export function bundleOf(spec: GradeSpec): (unit: Unit) => string {
  if (spec.handout === undefined || !hasReferee(spec))
    return ({ submissionDigest, testId }) => `${submissionDigest} ${testId}`;
  const { originals, ports } = spec.handout;
  return ({ submissionDigest, testId }) =>
    `${submissionDigest} ${originals.find(({ id }) => id === testId || ports?.tests[id] === testId)?.package}`;
}
