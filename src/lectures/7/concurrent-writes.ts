import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { raftWith } from '../raft/raft-with.ts';
import { History, judgedAt } from './history.ts';

export const concurrentWrites: Question = {
  id: 'concurrent-writes',
  question:
    'The write of 2 begins after the write of 1, but a reader sees first 2 and then 1. Is this history linearizable?',
  figure: ['|-Wx0-| |----------Wx1----------|', '          |-Wx2-|', '                  |-Rx2-|         |-Rx1-|'],
  system: raftWith({ clients: 3 }),
  topology: oneMillisecond,
  async play(stage) {
    const group = await Group.ledByS1(stage);
    const history = new History(stage, group);
    await history.write('C1', '0');
    stage.begin();
    group.delay('C1', 'S1', 30);
    const slowWrite = history.write('C1', '1');
    await stage.sleep(1);
    await history.write('C2', '2');
    await history.read('C3');
    await slowWrite;
    await history.read('C3');
    return history.verdict();
  },
  answer: 'yes: the history with Rx2 and then Rx1 is linearizable',
  ruleOff: {
    rule: 'a service may choose either order for concurrent writes, here Wx0 Wx2 Rx2 Wx1 Rx1 (lecture 7, history 3)',
    bug: 'A wrong definition orders operations by their invocation times.',
    playedOn: judgedAt('callAtMs', raftWith({ clients: 3 })),
  },
  anomaly: 'no: the history with Rx2 and then Rx1 is not linearizable',
};
