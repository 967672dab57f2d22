import { background } from '../../lab-test/background.ts';
import { definePort } from '../../lab-test/define-port.ts';
import type { RsmCluster } from '../cluster.ts';
import { defineRsmTest } from '../define-rsm-test.ts';
import { crashUnderLoad, shutdown } from '../replicas/shutdown.ts';
import { Submitter } from './submitter.ts';

const SUBMISSIONS = 100;
const SUBMITTING_MS = 20;

export const shutdownPort = definePort(defineRsmTest, shutdown, {
  minimum: { sums: 0, faults: { crash: 3 } },
  run: ({ cluster }) => crashWhileSubmitting(cluster, new Submitter(cluster)),
  end(cluster, ending) {
    ending.stage('all servers crash five times while a hundred increments are in progress at the leader');
    return crashUnderLoad(cluster);
  },
});

/** Submits requests that change nothing, crashes all servers, and waits until the requests have been given up. */
export async function crashWhileSubmitting(cluster: RsmCluster, submitter: Submitter): Promise<void> {
  const requests = background(Promise.all(Array.from({ length: SUBMISSIONS }, () => submitter.trySubmit('null'))));
  await cluster.elapse(SUBMITTING_MS);
  cluster.crashAll();
  await requests;
}
