import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group, HEARTBEATS_MS } from '../raft/group.ts';
import { changedRaft, raftWith } from '../raft/raft-with.ts';

export const replay: Question = {
  id: 'replay',
  question:
    'The key/value table is only in memory. After put(x, 1), all servers lose power and reboot. Is x still there?',
  system: raftWith({ clients: 1 }),
  topology: oneMillisecond,
  async play(stage) {
    const group = await Group.ledByS1(stage);
    await group.ask('C1', 'put', 'S1', 'x', '1');
    await stage.sleep(HEARTBEATS_MS);
    await group.restart('S1', 'S2', 'S3');
    await group.elect('S2');
    const x = await group.ask('C1', 'get', 'S2', 'x');
    return x === '1' ? 'yes: C1 reads x = 1' : `no: C1 reads ${x || 'nothing'}`;
  },
  answer: 'yes: C1 reads x = 1',
  ruleOff: {
    rule: 'lastApplied starts at 0, so the service gets the whole log again (lecture 7)',
    bug: 'A server that reboots treats its log as already applied.',
    patches: changedRaft('no-replay'),
  },
  anomaly: 'no: C1 reads nothing',
};
