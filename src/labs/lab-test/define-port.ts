import { drawsHolds } from '../../harness/holds.ts';
import type { World } from '../../harness/world.ts';
import { beyondCourse } from './checks.ts';
import { isBeforeEdition } from './edition.ts';
import type { LabTest, PreparedTest } from './lab-test.ts';
import type { TestDefinition } from './test-definition.ts';

/** The edition in which the ports got the workloads, assertions and limits of their originals. */
const PORTS_EDITION = 4;

type AnyDefinition = TestDefinition & { run(context: never): Promise<void> };

/** The scenario of one of the course's tests. Its name, title and property are those of our own scenario. */
export type Port<Definition> = Omit<Definition, 'name' | 'title' | 'property'>;

/**
 * Defines one of the course's tests. Only the port's `run` gives the course's verdict: whatever `define` checks besides
 * is a further check.
 *
 * @param own our own scenario for the test. Earlier editions play it. So do runs with holds of goroutines, which would
 * miss the original's time limits and exact counts.
 */
export function definePort<Definition extends AnyDefinition>(
  define: (definition: Definition) => LabTest,
  own: LabTest,
  port: Port<Definition>,
): LabTest {
  const { name, title, property } = own;
  const definition = { ...port, name, title, property } as Definition;
  return {
    ...own,
    faults: definition.faults === undefined ? own.faults : define(definition).faults,
    edition: PORTS_EDITION,
    prepare(world) {
      const isOwn = isBeforeEdition(PORTS_EDITION, world.variation) || drawsHolds(world.variation);
      return isOwn ? own.prepare(world) : preparePort(world, define, definition);
    },
  };
}

function preparePort<Definition extends AnyDefinition>(
  world: World,
  define: (definition: Definition) => LabTest,
  definition: Definition,
): PreparedTest {
  let hasPassed = false;
  const run = async (context: never) => {
    await definition.run(context);
    hasPassed = true;
  };
  const prepared = define({ ...definition, run }).prepare(world);
  return {
    ...prepared,
    run: (ending) =>
      prepared.run(ending).catch((error: unknown) => {
        if (!hasPassed) throw error;
        return asFurtherCheck(world, Promise.reject(error));
      }),
    judge: () => beyondCourse(world, 'further check', () => prepared.judge?.()),
  };
}

/** Waits for a step of a port whose outcome the original ignores. */
export async function asFurtherCheck(world: World, step: Promise<unknown>): Promise<void> {
  try {
    await step;
  } catch (error) {
    beyondCourse(world, 'further check', () => {
      throw error;
    });
  }
}
