import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group, HEARTBEATS_MS } from '../raft/group.ts';
import { changedRaft, raftWith } from '../raft/raft-with.ts';

export const twoFailures: Question = {
  id: 'two-failures',
  question: 'Two of five servers have crashed. Can the leader still commit a command?',
  system: raftWith({ servers: 5 }),
  topology: oneMillisecond,
  async play(stage) {
    const group = await Group.ledByS1(stage);
    group.crash('S4', 'S5');
    await group.start('S1');
    await stage.sleep(HEARTBEATS_MS);
    return (await group.view('S1')).executed.length > 0
      ? 'yes: three of five are enough'
      : 'no: it waits for the dead servers';
  },
  answer: 'yes: three of five are enough',
  ruleOff: {
    rule: 'a leader proceeds as soon as it has a majority, so 2f+1 servers tolerate f failures (lecture 5)',
    bug: 'The leader waits for all servers.',
    patches: changedRaft('all-must-agree'),
  },
  anomaly: 'no: it waits for the dead servers',
};
