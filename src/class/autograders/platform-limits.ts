import { jobMemoryMb } from '../../base/sandbox/sandbox.ts';
import type { Config } from '../../runner/config/schema.ts';
import type { AutograderFile } from './autograder.ts';
import type { GradingSystem } from './describe-machine.ts';

interface Platform {
  name: string;
  /** The default limit of a job. */
  minutes: number;
  /** The part of that limit which the platform needs before and after our script. */
  marginS: number;
  /** That of the default container, where it is small. */
  memoryMb?: number;
  /** The largest autograder. */
  bytesMax?: number;
}

export const PLATFORMS: Readonly<Record<GradingSystem, Platform>> = {
  gradescope: { name: 'Gradescope', minutes: 10, marginS: 30, memoryMb: 768 },
  classroom50: { name: 'Classroom 50', minutes: 15, marginS: 120, bytesMax: 10_000_000 },
  autolab: { name: 'Autolab', minutes: 3, marginS: 15 },
};

/** A platform's core may be slower than the staff's, and a student's code slower than the solution. */
const SLOWDOWN = 4;

/** The time after which an autograder ends by itself. */
export function timeoutSOf(system: GradingSystem, minutes: number): number {
  return Math.max(30 * minutes, 60 * minutes - PLATFORMS[system].marginS);
}

/** Says when the autograder is cut off. That is a limit, and no measurement. */
export function describeTimeout(system: GradingSystem, minutes: number): string {
  const { name, minutes: usual } = PLATFORMS[system];
  const limit = `${minutes} ${minutes === 1 ? 'minute' : 'minutes'}`;
  const stop = (end: string) =>
    `It is stopped shortly before ${end}, and tests that have not run by then earn nothing.`;
  return minutes === usual
    ? `${stop(`${name}’s default limit of ${limit}`)} If you allow more there, export with --timeout MINUTES.`
    : `${stop(`the limit of ${limit}`)} Allow at least that much in ${name}.`;
}

/**
 * Says what to set where the platform's defaults are too small.
 *
 * @param solutionMs the time that grading the staff's solution has taken here.
 */
export function limitWarnings(
  system: GradingSystem,
  { minutes, limits, solutionMs = 0 }: { minutes: number; limits: Config['limits']; solutionMs?: number | undefined },
): string[] {
  const { name, marginS, memoryMb = Number.POSITIVE_INFINITY } = PLATFORMS[system];
  // A limits.memoryMb that fits the default container could fail correct code, so only a larger container is advised.
  const neededMb = jobMemoryMb(limits);
  const solutionS = Math.ceil(solutionMs / 1_000);
  const neededMinutes = Math.ceil((SLOWDOWN * solutionS + marginS) / 60);
  return [
    neededMb > memoryMb &&
      `code that leaks memory can exhaust the ${memoryMb} MB of ${name}’s default container: choose one with at least ${neededMb} MB`,
    SLOWDOWN * solutionS > timeoutSOf(system, minutes) &&
      `your solution takes ${solutionS} s here, so correct code may run out of time: allow ${neededMinutes} minutes in ${name} and export with --timeout ${neededMinutes}, or use fewer seeds`,
  ].filter((warning) => typeof warning === 'string');
}

export function sizeWarnings(system: GradingSystem, files: readonly AutograderFile[]): string[] {
  const { name, bytesMax = Number.POSITIVE_INFINITY } = PLATFORMS[system];
  const bytes = files.reduce((sum, { content }) => sum + content.length, 0);
  if (bytes <= bytesMax) return [];
  const inMb = (size: number) => `${(size / 1e6).toFixed(1)} MB`;
  const [largest] = files.filter(({ path }) => path !== 'labs.tgz').sort((a, b) => b.content.length - a.content.length);
  return [
    `the autograder has ${inMb(bytes)}, and ${name} accepts ${inMb(bytesMax)}: remove large files, such as ${largest?.path}`,
  ];
}
