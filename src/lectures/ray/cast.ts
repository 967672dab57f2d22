import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Stage } from '../stage.ts';

/** The programs of the questions are waiting at this time, ms. */
const MIDWAY_MS = 100;

/**
 * Runs a program of `reference/systems/ray/functions.ts` on the driver.
 *
 * @param crashing the numbers of the workers that crash midway, from 1.
 * @returns its result; undefined when it has failed.
 */
export async function drive(
  stage: Stage,
  program: string,
  crashing: readonly number[] = [],
): Promise<number | undefined> {
  const driver = stage.node('driver');
  const workers = workersOf(stage);
  stage.name({ driver, ...Object.fromEntries(workers.map((node, i) => [`W${i + 1}`, node])) });
  stage.leaveOut(/^owns/);
  const result = stage.call<{ value?: number }>(driver, 'drive', program);
  await stage.sleep(MIDWAY_MS);
  stage.crash(...workers.filter((_, i) => crashing.includes(i + 1)));
  const value = (await result)?.value;
  stage.note(value === undefined ? 'the program fails' : `the program returns ${value}`);
  return value;
}

/** Counts the objects in the stores of all living workers. */
export async function countStored(stage: Stage): Promise<number> {
  let count = 0;
  for (const worker of workersOf(stage)) if (worker.isAlive) count += (await stage.call<number>(worker, 'stored')) ?? 0;
  return count;
}

function workersOf({ system }: Stage): SimNode[] {
  return system.servers.slice(0, -1);
}
