import { spanner } from '../../compare/systems/spanner.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { leaderOf, replicasOf } from './leader-of.ts';

export const staleReplica: Question = {
  id: 'stale-replica',
  question:
    'A reader’s local Spanner replica was not in the Paxos majority, and has not seen the last write. What does the reader get?',
  system: spanner,
  topology: threeRegions,
  async play(stage) {
    const { deployment } = stage;
    const leader = await leaderOf(stage, 'x');
    const replica = replicasOf(stage, 'x').find((each) => each !== leader) ?? leader;
    const writer = stage.clientAt(deployment.siteOf(leader));
    await stage.write(writer, 'x', 'old');
    await stage.sleep(1_000);
    stage.name({
      writer,
      majority: replicasOf(stage, 'x'),
      'local replica': replica,
      reader: stage.clientAt(deployment.siteOf(replica)),
    });
    stage.begin();
    stage.faults.inject({ kind: 'isolate', node: replica.id, from: stage.system.servers.map(({ id }) => id) });
    await stage.write(writer, 'x', 'new');
    const { x } = await stage.read(stage.clientAt(deployment.siteOf(replica)), 'x');
    return x === 'new' ? 'the reader gets the new value all the same' : 'the reader gets the old value';
  },
  answer: 'the reader gets the new value all the same',
  ruleOff: 'T03',
  anomaly: 'the reader gets the old value',
};
