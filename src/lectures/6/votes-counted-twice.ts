import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group, HEARTBEATS_MS } from '../raft/group.ts';
import { changedRaft, raftWith } from '../raft/raft-with.ts';

export const votesCountedTwice: Question = {
  id: 'votes-counted-twice',
  question:
    'A student’s candidate counts replies, and asks again when one is slow. Of five servers, S1 reaches only the slow S2. Can S1 become the leader?',
  whatIf: true,
  system: raftWith({ servers: 5 }),
  topology: oneMillisecond,
  async play(stage) {
    const group = new Group(stage);
    group.partition(['S1', 'S2'], ['S3', 'S4', 'S5']);
    group.delay('S2', 'S1', 150);
    await group.timeOut('S1');
    await stage.sleep(HEARTBEATS_MS);
    return (await group.view('S1')).isLeader ? 'yes: it counts the vote of S2 twice' : 'no: it has two votes of five';
  },
  answer: 'no: it has two votes of five',
  ruleOff: {
    rule: 'a majority counts distinct servers (paper, section 5.2)',
    bug: 'Every reply with a vote counts.',
    patches: changedRaft('R40'),
  },
  anomaly: 'yes: it counts the vote of S2 twice',
};
