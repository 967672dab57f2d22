import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { ApplicationName } from '../../sdk/programs/applications.ts';
import type { Lab } from '../../testkit/lab-test/define-test.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import type { PreparedTest } from '../../testkit/lab-test/lab-test.ts';
import { type Least, type Minimum, minimumsOf, requireMinimum } from '../../testkit/lab-test/require-minimum.ts';
import { JOB_MS, type JobOptions, MapReduceCluster } from './cluster.ts';
import { parallelMaps, sequentialEquivalence } from './contract.ts';
import { CourseTester } from './course-tester.ts';
import { MAPREDUCE_ENTRY } from './entry.ts';

/** Time for a job, for the workers' last long call, and for their exit. */
const TEST_MS = JOB_MS + 120_000;

export interface MapReduceScenario<Context = { cluster: MapReduceCluster }> {
  /** A function draws the whole job. */
  application: ApplicationName | ((world: World) => JobOptions);
  /** The number of reduce tasks; absent: ten, as in Go's coordinator. */
  nReduce?: number;
  hasLongInput?: boolean;
  /** Is it a failure to map a file or to reduce a key twice? */
  mustRunOnce?: boolean;
  /** Only for faults that the test injects whatever the design: a job may have no renames, few reports, or sockets alone. */
  minimum?: Least<never>;
  /** The lab's processes run on one machine. */
  isUnreliable?: never;
  /** Launches the workers and disturbs them. The coordinator runs already. */
  run(context: Context): Promise<void>;
  /** Looks at the finished job, whose output is right. */
  check?(context: { cluster: MapReduceCluster }): void;
}

/** One job, whose output must be that of a sequential run. */
export const MAPREDUCE: Lab<MapReduceScenario> = {
  entry: MAPREDUCE_ENTRY,
  // A reducer that reads its input again for each key needs 40 MB, and so does each second in which workers repeat tasks without a pause.
  limits: { virtualMs: TEST_MS, bytes: 2e9 },
  prepare(world, scenario) {
    const { cluster, conclude, observed } = prepareJob(world, scenario);
    return {
      ...observed,
      async run() {
        await cluster.start();
        await scenario.run({ cluster });
        return conclude();
      },
    };
  },
};

/** For the course's tests, which wait and judge as its tester does. The end of the job and `check` are the final phase. */
export const MAPREDUCE_COURSE: Lab<MapReduceScenario<CourseTester>> = {
  ...MAPREDUCE,
  prepare(world, scenario) {
    const { cluster, finish, conclude, observed } = prepareJob(world, scenario);
    return {
      ...observed,
      async run() {
        await cluster.start();
        try {
          await scenario.run(new CourseTester(cluster));
        } catch (error) {
          // The test has failed in any case, and the end of the job often shows why.
          if (error instanceof PropertyViolated && !error.isBeyondCourse) await finish();
          throw error;
        }
      },
      end: conclude,
    };
  },
};

export function prepareJob(world: World, scenario: Omit<MapReduceScenario, 'run'>) {
  const { application, nReduce = 10, hasLongInput = false } = scenario;
  const job = typeof application === 'string' ? { application, nReduce, hasLongInput } : application(world);
  const cluster = new MapReduceCluster(world, job);
  cluster.tasks.mustRunOnce = scenario.mustRunOnce ?? false;
  const expectNoLoneWorker = watchLoneWorkers(world, cluster.job.texts.length);
  const finish = async () => {
    await cluster.finish();
    scenario.check?.({ cluster });
  };
  const conclude = async () => {
    await finish();
    expectNoLoneWorker();
    requireMinimum([...work(cluster), ...minimumsOf(scenario.minimum ?? {}, {}, cluster.faults)]);
  };
  const observed: Pick<PreparedTest, 'heldUp' | 'stats'> = {
    heldUp: () =>
      cluster.tasks.running.map(({ worker: node, kind }) => ({
        node,
        text: `the test’s ${kind} function keeps ${node.spec.name} busy`,
      })),
    stats: () => cluster.statsWith(1 + cluster.workers.length, cluster.tasks.finished().length),
  };
  return { cluster, finish, conclude, observed };
}

/** The least that the application's functions must have done for the output to be theirs. */
function work({ tasks, output, job }: MapReduceCluster): Minimum[] {
  const keys = new Set(tasks.callsOf('reduce').map(({ name }) => name));
  const texts = job.texts.length;
  return [
    {
      what: 'files given to map',
      least: texts,
      count: texts - tasks.unmapped.length,
      among: job.texts.map(({ name }) => name),
      owedTo: sequentialEquivalence,
    },
    { what: 'keys given to reduce', least: output.expected.length, count: keys.size, owedTo: sequentialEquivalence },
  ];
}

/**
 * Every test presumes a job that is divided into tasks. A quick worker may get all of them. But a worker that maps every file and
 * goes on to reduce, without a message in between, runs a sequential program.
 *
 * @param files the number of the job's inputs.
 * @returns what throws PropertyViolated if a worker has done the job on its own.
 */
function watchLoneWorkers(world: World, files: number): () => void {
  /** Worker → the files that it has mapped since its last message. */
  const mapped = new Map<SimNode, Set<string>>();
  let lone: SimNode | undefined;
  world.observers.add({
    onSend: ({ from }) => void mapped.delete(from),
    onObserve(worker, topic, name) {
      if (topic === 'map-begin') mapped.set(worker, (mapped.get(worker) ?? new Set<string>()).add(name));
      if (topic === 'reduce-begin' && files > 1 && mapped.get(worker)?.size === files) lone ??= worker;
    },
  });
  // A job in Go may talk through sockets alone.
  if (world.system) world.observers.add({ device: 'socket', onRequest: (node) => void mapped.delete(node) });
  return () => {
    if (lone !== undefined)
      throw new PropertyViolated(parallelMaps, { kind: 'lone-worker', node: lone.spec.name, files });
  };
}
