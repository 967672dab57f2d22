import { expect, test } from 'vitest';
import { folderWith, IDLE_RAFT, labs, raftModule, reportedRuns } from '../../cli/labs.ts';
import { moduleOfUses } from '../../everyday-node/uses.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';

test.skipIf(!HAS_SANDBOX)('Node’s modules and built-ins give the same digest in the sandbox', async () => {
  const saves = `answers().then((all) => { env.persister.saveState(JSON.stringify([all, crypto.randomInt(999)])); throw 'saved'; });`;
  const cwd = folderWith({ 'raft.js': raftModule(`${saves} return ${IDLE_RAFT};`, moduleOfUses()) });
  const digests = new Set();
  for (const host of ['vm', 'process']) {
    const [run] = reportedRuns(
      await labs(['replay', '2A/initial-election@1', '--host', host, '--reporter', 'json'], { cwd }),
    );
    expect(run.failure.message).toContain('"saved"');
    digests.add(run.digest);
  }
  expect(digests.size).toBe(1);
});
