import { definePort } from '../../lab-test/define-port.ts';
import { defineRsmTest } from '../define-rsm-test.ts';
import { restartSubmit } from '../replicas/restart-submit.ts';
import { countAcrossRestart, SUMS } from './restart-replay.ts';
import { crashWhileSubmitting } from './shutdown.ts';

export const restartSubmitPort = definePort(defineRsmTest, restartSubmit, {
  minimum: { sums: SUMS + 2, faults: { restart: 6 } },
  async run({ cluster }) {
    const submitter = await countAcrossRestart(cluster);
    await crashWhileSubmitting(cluster, submitter);
    cluster.restartAll();
    await submitter.expectCounter(await submitter.increment());
  },
});
