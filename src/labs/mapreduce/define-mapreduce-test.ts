import { drawsHolds } from '../../harness/holds.ts';
import type { World } from '../../harness/world.ts';
import type { ApplicationName } from '../../sdk/programs/applications/registry.ts';
import { isBeforeEdition } from '../lab-test/edition.ts';
import { PropertyViolated } from '../lab-test/failure.ts';
import type { LabTest } from '../lab-test/lab-test.ts';
import { type FaultCounts, faultMinimums, requireMinimum } from '../lab-test/require-minimum.ts';
import { describeTest, type TestDefinition } from '../lab-test/test-definition.ts';
import { JOB_MS, type JobOptions, MapReduceCluster } from './cluster.ts';
import { CourseTester } from './course-tester.ts';
import { MAPREDUCE_ENTRY } from './entry.ts';
import { sequentialEquivalence } from './properties.ts';

/** Time for a job, for the workers' last long call, and for their exit. */
const TEST_MS = JOB_MS + 120_000;

export interface MapReduceTestDefinition extends Omit<TestDefinition, 'isUnreliable'> {
  /** A function draws the whole job. */
  application: ApplicationName | ((world: World) => JobOptions);
  /** The number of reduce tasks; absent: ten, as in Go's coordinator. */
  nReduce?: number;
  /** Is it a failure to map a file or to reduce a key twice? */
  mustRunOnce?: boolean;
  /** A run with fewer faults than these has tested nothing, and gets no verdict. */
  minimumFaults?: FaultCounts;
  /** Launches the workers and disturbs them. The coordinator runs already. */
  run(context: { cluster: MapReduceCluster }): Promise<void>;
  /** The course's test, which takes the place of `run`. The end of the job and `check` are then the final phase. */
  original?(tester: CourseTester): Promise<void>;
  /** Looks at the finished job, whose output is right. */
  check?(context: { cluster: MapReduceCluster }): void;
}

/** Defines a test of the MapReduce lab: one job, whose output must be that of a sequential run. */
export function defineMapReduceTest(definition: MapReduceTestDefinition): LabTest {
  const { application, nReduce = 10 } = definition;
  return {
    ...describeTest(definition),
    ...(definition.original && { edition: 4 }),
    entry: MAPREDUCE_ENTRY,
    limits: { virtualMs: TEST_MS },
    prepare(world) {
      const job = typeof application === 'string' ? { application, nReduce } : application(world);
      const cluster = new MapReduceCluster(world, job);
      cluster.tasks.mustRunOnce = definition.mustRunOnce ?? false;
      const finish = async () => {
        await cluster.finish();
        definition.check?.({ cluster });
      };
      const conclude = async () => {
        await finish();
        requireMinimum([...work(cluster), ...faultMinimums(cluster.faults, definition.minimumFaults)]);
      };
      // A run with holds has no final phase, and is no verdict of the course.
      const original =
        isBeforeEdition(4, world.variation) || drawsHolds(world.variation) ? undefined : definition.original;
      return {
        async run() {
          await cluster.start();
          if (original === undefined) {
            await definition.run({ cluster });
            return conclude();
          }
          try {
            await original(new CourseTester(cluster));
          } catch (error) {
            // The test has failed in any case, and the end of the job often shows why.
            if (error instanceof PropertyViolated && !error.isBeyondCourse) await finish();
            throw error;
          }
        },
        ...(original && { end: conclude }),
        heldUp: () =>
          cluster.tasks.running.map(({ worker: node, kind }) => ({
            node,
            text: `the test’s ${kind} function keeps ${node.spec.name} busy`,
          })),
        stats: () => ({
          peers: 1 + cluster.workers.length,
          commits: cluster.tasks.calls.filter(({ state }) => state === 'finished').length,
          faults: cluster.faults.schedule,
        }),
      };
    },
  };
}

/** The least that the application's functions must have done for the output to be theirs. */
function work({ tasks, output, job }: MapReduceCluster) {
  const keys = new Set(tasks.callsOf('reduce').map(({ name }) => name));
  const texts = job.texts.length;
  return [
    { what: 'files given to map', least: texts, count: texts - tasks.unmapped.length, owedTo: sequentialEquivalence },
    { what: 'keys given to reduce', least: output.expected.length, count: keys.size, owedTo: sequentialEquivalence },
  ];
}
