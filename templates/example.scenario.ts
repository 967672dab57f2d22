// A test of your own. Run it with `labs test example.scenario.ts`, and read more with `labs help scenarios`.
import assert from 'node:assert/strict';
import { scenario } from 'labs/scenario';

scenario('raft/log/cut-off-leader', async (cluster) => {
  const leader = await cluster.leader();
  cluster.partition([leader]);
  await cluster.submit(leader, 'lost');
  await cluster.agree('kept');

  cluster.heal();
  await cluster.agree('last');
  assert.equal(cluster.applied(leader)[0], 'kept');
});
