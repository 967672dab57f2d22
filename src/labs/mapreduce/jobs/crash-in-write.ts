import { CrashesAtFiles } from '../crashes-at-files.ts';
import { defineMapReduceTest } from '../define-mapreduce-test.ts';
import { atomicOutput } from '../properties.ts';
import { WorkerCrashes } from '../worker-crashes.ts';

export const crashInWrite = defineMapReduceTest({
  name: 'mapreduce/crash-in-write',
  title: 'a worker that crashes in the middle of a write leaves no partial output',
  property: atomicOutput,
  application: 'indexer',
  isExtra: true,
  faults: [
    'workers killed while writing a file, in a map task and in a reduce task',
    'a worker killed between writing and renaming a file, and another right after renaming one',
  ],
  minimumFaults: { crash: 2 },
  async run({ cluster }) {
    const crashes = new WorkerCrashes(cluster);
    new CrashesAtFiles(cluster, crashes);
    cluster.keepWorkers(3);
    await cluster.finish();
    crashes.expectAtomicOutput();
  },
});
