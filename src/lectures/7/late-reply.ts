import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { raftWith } from '../raft/raft-with.ts';
import { History, judgedAt } from './history.ts';

export const lateReply: Question = {
  id: 'late-reply',
  question: 'The reply to a read takes long, and says 3 when x has been 4 for a while. Is this history linearizable?',
  figure: ['C1: |-Wx3-|     |-Wx4-|', 'C2:         |-Rx3-------------|'],
  system: raftWith({ clients: 3 }),
  topology: oneMillisecond,
  async play(stage) {
    const group = await Group.ledByS1(stage);
    const history = new History(stage, group);
    await history.write('C1', '3');
    stage.begin();
    group.delay('S1', 'C2', 50);
    const slowRead = history.read('C2');
    await stage.sleep(5);
    await history.write('C1', '4');
    await slowRead;
    return history.verdict();
  },
  answer: 'yes: the history with Rx3 is linearizable',
  ruleOff: {
    rule: 'an operation may take effect at any moment between request and reply, here in the order Wx3 Rx3 Wx4 (lecture 7, history 6)',
    bug: 'A wrong definition orders operations by their response times.',
    playedOn: judgedAt('returnAtMs', raftWith({ clients: 3 })),
  },
  anomaly: 'no: the history with Rx3 is not linearizable',
};
