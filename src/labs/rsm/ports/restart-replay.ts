import { definePort } from '../../lab-test/define-port.ts';
import type { RsmCluster } from '../cluster.ts';
import { defineRsmTest } from '../define-rsm-test.ts';
import { restartReplay } from '../replicas/restart-replay.ts';
import { Submitter } from './submitter.ts';

export const SUMS = 100;
const PAUSE_MS = 1_000;

export const restartReplayPort = definePort(defineRsmTest, restartReplay, {
  minimum: { sums: SUMS + 1, faults: { crash: 3, restart: 3 } },
  async run({ cluster }) {
    const submitter = await countAcrossRestart(cluster);
    await submitter.expectCounter(SUMS + 1);
  },
});

/** Counts to {@link SUMS}, restarts all servers, and adds one. */
export async function countAcrossRestart(cluster: RsmCluster): Promise<Submitter> {
  const submitter = new Submitter(cluster);
  await submitter.countTo(SUMS);
  cluster.crashAll();
  await cluster.elapse(PAUSE_MS);
  cluster.restartAll();
  await submitter.incrementTo(SUMS + 1);
  await cluster.elapse(PAUSE_MS);
  return submitter;
}
