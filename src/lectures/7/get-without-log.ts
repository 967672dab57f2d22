import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, raftWith } from '../raft/raft-with.ts';

export const getWithoutLog: Question = {
  id: 'get-without-log',
  question:
    'What if the leader answered a get at once, from its own table? S1 is cut off with x = 1. S2 is elected, and confirms put(x, 2). Then C2 asks S1.',
  whatIf: true,
  system: raftWith({ clients: 2 }),
  topology: oneMillisecond,
  async play(stage) {
    const group = await Group.ledByS1(stage);
    await group.ask('C1', 'put', 'S1', 'x', '1');
    stage.begin();
    group.partition(['S1'], ['S2', 'S3']);
    await group.elect('S2');
    await group.ask('C1', 'put', 'S2', 'x', '2');
    const x = await group.ask('C2', 'get', 'S1', 'x');
    return x === '1' ? 'C2 reads the stale x = 1' : `C2 gets ${x} from S1`;
  },
  answer: 'C2 gets no answer from S1',
  ruleOff: {
    rule: 'a get is committed like a put, which proves that the server still leads (lecture 7, read-only operations)',
    bug: 'A server that believes it is leader answers gets locally.',
    patches: changedRaft('K01'),
  },
  anomaly: 'C2 reads the stale x = 1',
};
