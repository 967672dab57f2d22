import { known, scenario, TestList } from '../../testkit/verbs.ts';
import type { MapReduceCluster } from './cluster.ts';
import {
  cleanOutput,
  exitWhenFinished,
  parallelMaps,
  parallelReduces,
  processesExit,
  reExecution,
  runOnce,
  sequentialEquivalence,
} from './contract.ts';
import { MAPREDUCE, MAPREDUCE_COURSE } from './lab.ts';
import { expectParallelMaps, expectParallelReduces, expectTwoMappers } from './parallelism.ts';
import { seenTask } from './task-log.ts';

/** The course's tests of MapReduce, in its order. */
export const tests = new TestList(MAPREDUCE_COURSE, 'mapreduce', { goName: 'Test<name>' });

tests.add('wc', 'wc test: a word-count job writes the correct output', {
  holdRuns: 1,
  property: sequentialEquivalence,
  alsoAbout: [cleanOutput],
  application: 'wc',
  hasLongInput: true,
  async run(tester) {
    tester.cluster.launchSeveral(3);
    await (tester.year === 2020 ? tester.untilAllEnd() : tester.untilCoordinatorEnds());
    tester.expectRightOutput();
  },
  withHolds: scenario(MAPREDUCE, {
    application: 'wc',
    async run({ cluster }) {
      cluster.launchSeveral(3);
    },
  }),
});

tests.add('indexer', 'indexer test: an inverted-index job writes the correct output', {
  property: sequentialEquivalence,
  application: 'indexer',
  async run(tester) {
    await tester.runTwoWorkers();
    tester.expectRightOutput();
  },
});

tests.add('map-parallelism', 'map parallelism test: two workers run map tasks at the same time', {
  goName: 'TestMapParallel',
  property: parallelMaps,
  application: 'mtiming',
  async run(tester) {
    await tester.runTwoWorkers();
    // The Go test of 2026 looks for a line that every map writes.
    (tester.isScript ? expectParallelMaps : expectTwoMappers)(tester.cluster, tester.keys());
  },
  check: ({ cluster }) => expectParallelMaps(cluster),
});

tests.add('reduce-parallelism', 'reduce parallelism test: workers run reduce tasks at the same time', {
  goName: 'TestReduceParallel',
  property: parallelReduces,
  application: 'rtiming',
  async run(tester) {
    await tester.runTwoWorkers();
    expectParallelReduces(tester.cluster, tester.keys());
  },
  check: ({ cluster }) => expectParallelReduces(cluster),
});

tests.add('job-count', 'job count test: without failures, each task runs exactly once', {
  property: runOnce,
  application: 'jobcount',
  mustRunOnce: true,
  async run(tester) {
    const { cluster } = tester;
    if (!tester.isScript) cluster.launchSeveral(2);
    const isInTime = await tester.runTwoWorkers();
    if (tester.isScript && isInTime) await tester.runTwoWorkers();
    // The course's application has the one key 'a', and writes the number of map calls after it.
    const lines = tester.keys().filter((key) => key === 'a').length;
    if (lines !== 1) tester.fail('mr-out*', { for: 'key', key: 'a' }, lines);
    const [maps, files] = [cluster.tasks.callsOf('map').length, cluster.job.texts.length];
    if (maps === files) return;
    cluster.failOrWarn(runOnce, { kind: 'map-count', calls: maps, files, event: cluster.world.event });
  },
});

tests.add('early-exit', 'early exit test: no worker or coordinator exits before the job is finished', {
  property: exitWhenFinished,
  alsoAbout: [processesExit],
  application: 'early_exit',
  async run(tester) {
    const { cluster, isScript } = tester;
    cluster.launchSeveral(isScript ? 3 : 4);
    // The script compares the output only with itself, so a job that it has to kill passes.
    if (!(await tester.untilFirstExit())) return;
    const before = tester.lines();
    const node = (await cluster.firstExit()).process.spec.name;
    const exit = { kind: 'early-exit', node, moment: cluster.moment } as const;
    const [running] = cluster.tasks.running;
    if (running !== undefined)
      cluster.failBeyondCourse('further check', exitWhenFinished, { ...exit, running: seenTask(running) });
    if (!isScript && !cluster.files.names().some((name) => /^mr-out-\d$/.test(name))) {
      tester.fail('mr-out-0 to mr-out-9', { for: 'file' }, 0);
    }
    await tester.untilAllEnd();
    if (tester.lines().join('\n') !== before.join('\n'))
      cluster.fail(exitWhenFinished, { ...exit, changedBy: cluster.world.event });
  },
});

tests.add('crash', 'crash test: the job finishes correctly although workers crash', {
  goName: 'TestCrashWorker',
  points: 2,
  holdRuns: 2,
  property: reExecution,
  application: 'crash',
  faults: ['a third of all map and reduce calls crash their worker, another third take up to 10 s', 'a worker killed'],
  minimum: { faults: { crash: 1 } },
  async run(tester) {
    const { cluster, isScript } = tester;
    await crashWorkers(cluster, { hasFourth: isScript });
    await (isScript ? tester.untilAllEnd() : tester.untilCoordinatorEnds());
    tester.expectRightOutput();
  },
  withHolds: scenario(MAPREDUCE, {
    application: 'crash',
    minimum: { faults: { crash: 1 } },
    run: ({ cluster }) => crashWorkers(cluster, { hasFourth: true }),
  }),
});

/** @param hasFourth adds a fourth worker, as the course's script does. Only the other three are replaced after a crash. */
async function crashWorkers(cluster: MapReduceCluster, { hasFourth }: { hasFourth: boolean }): Promise<void> {
  if (hasFourth) cluster.launch();
  cluster.keepWorkers(3);
  // At least one worker must end in the middle of a task, whatever the application's dice say.
  await cluster.untilCalls(({ calls }) => calls.length > 0);
  cluster.crash(known(cluster.tasks.calls[0], 'task that has begun').worker);
}
