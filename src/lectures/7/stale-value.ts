import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, raftWith } from '../raft/raft-with.ts';
import { History } from './history.ts';

export const staleValue: Question = {
  id: 'stale-value',
  question:
    'A write of 1 ends, and then a write of 2. A read that begins after both returns 1. Is this history linearizable?',
  figure: ['|-Wx1-|', '        |-Wx2-|', '                |-Rx1-|'],
  whatIf: true,
  system: raftWith({ clients: 3 }),
  topology: oneMillisecond,
  async play(stage) {
    const group = await Group.ledByS1(stage);
    const history = new History(stage, group);
    await history.write('C1', '1');
    stage.begin();
    group.delay('S1', 'S3', 50);
    await history.write('C1', '2');
    await history.read('C2', 'S3');
    return history.verdict();
  },
  answer: 'yes: the history with Rx2 is linearizable',
  ruleOff: {
    rule: 'gets go through the log, so they never see a replica that lags (lecture 7, history 5)',
    bug: 'Every server answers gets from its own table. Rx1 comes after Wx2 by its time, but before it by its value.',
    patches: changedRaft('followers-answer'),
  },
  anomaly: 'no: the history with Rx1 is not linearizable',
};
