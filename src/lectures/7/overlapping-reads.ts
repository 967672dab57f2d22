import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { raftWith } from '../raft/raft-with.ts';
import { History, judgedAt } from './history.ts';

export const overlappingReads: Question = {
  id: 'overlapping-reads',
  question:
    'Wx1 writes 1 to x, and Rx1 reads 1. The read that began first sees the newer value. Is this history linearizable?',
  figure: ['|-Wx1-|   |---Wx2---|', '        |------Rx2------|', '         |-Rx1-|'],
  system: raftWith({ clients: 3 }),
  topology: oneMillisecond,
  async play(stage) {
    const group = await Group.ledByS1(stage);
    const history = new History(stage, group);
    await history.write('C1', '1');
    stage.begin();
    group.delay('C2', 'S1', 30);
    const slowRead = history.read('C2');
    await stage.sleep(1);
    const quickRead = history.read('C3');
    await stage.sleep(1);
    await Promise.all([history.write('C1', '2'), slowRead, quickRead]);
    return history.verdict();
  },
  answer: 'yes: the history with Rx1 and then Rx2 is linearizable',
  ruleOff: {
    rule: 'an operation may take effect at any moment between request and reply, here in the order Wx1 Rx1 Wx2 Rx2 (lecture 7, history 1)',
    bug: 'A wrong definition orders operations by their invocation times.',
    playedOn: judgedAt('callAtMs', raftWith({ clients: 3 })),
  },
  anomaly: 'no: the history with Rx1 and then Rx2 is not linearizable',
};
