import { SERVER } from '../../harness/machine/machine.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { LectureSystem } from '../compare/system.ts';
import type { Stage } from '../stage.ts';

/** Number of words in the whole input. */
const WORDS = 1_200;
/** Time after which a job counts as stuck. */
const LONGEST_MS = 15_000;

interface Settings {
  workers?: number;
  splits?: number;
  sendBytesPerMs?: number;
}

/** MapReduce with the workers W1, W2 and so on. Each split of the input is on the disks of two of them. */
export function wordCountWith({
  workers = 4,
  splits = 4,
  sendBytesPerMs = SERVER.sendBytesPerMs,
}: Settings): LectureSystem {
  const text = Array.from({ length: WORDS / splits }, (_, i) => 'abcd'[i % 4]).join(' ');
  return {
    id: 'map-reduce',
    title: 'MapReduce',
    programs: { module: 'map-reduce' },
    deploy(deployment) {
      const ids = deployment.nextIds(workers, 1);
      const shared = { files: deployment.nextId + 1 + workers, partitions: workers };
      const replicas = Array.from({ length: splits }, (_, split) =>
        [1, 2].map((i) => ids[(workers * splits - split + i) % workers]),
      );
      const coordinator = deployment.add('coordinator', 'coordinator', { ...shared, workers: ids, replicas });
      const servers = ids.map((me, i) => {
        const input = Object.fromEntries(
          replicas.flatMap((holders, split) => (holders.includes(me) ? [[split, text]] : [])),
        );
        return deployment.add(`W${i + 1}`, 'worker', { ...shared, me, input }, 0, { ...SERVER, sendBytesPerMs });
      });
      deployment.add('GFS', 'files', null);
      return { servers, clients: [coordinator], warmUpMs: 1 };
    },
  };
}

/** Runs the job. @returns its time in seconds, or undefined when it does not end. */
export function runJob(stage: Stage): Promise<string | undefined> {
  const startMs = stage.world.nowMs;
  const job = stage
    .call(stage.node('coordinator'), 'countWords')
    .then(() => ((stage.world.nowMs - startMs) / 1_000).toFixed(2));
  return Promise.race([job, stage.sleep(LONGEST_MS).then(() => undefined)]);
}

/** The sum of all counts in the output files, in words. */
export async function outputOf(stage: Stage): Promise<string> {
  const lines = (await stage.call<string[]>(stage.node('GFS'), 'output')) ?? [];
  return `the output counts ${lines.reduce((sum, line) => sum + Number(line.split(',')[1]), 0)} of ${WORDS} words`;
}

export function slowDown(stage: Stage, worker: string, factor: number): void {
  stage.setClock(stage.node(worker), 1 / factor);
}

/** Resolves with the first worker that is sent a reduce task, before the task arrives. */
export function firstReducer({ world }: Stage): Promise<SimNode> {
  return new Promise((resolve) => {
    world.observers.add({
      onSend({ method, args, to }) {
        if (method !== 'Run' || !args.includes('reduce')) return;
        resolve(to);
        world.wakeDriver();
      },
    });
  });
}
