import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, raftWith } from '../raft/raft-with.ts';

export const forgetLog: Question = {
  id: 'forget-log',
  question:
    'What if a follower forgot its log in a crash? S1 and S2 commit an entry that S3 lacks. S2 reboots, S1 dies, and S3 starts an election.',
  whatIf: true,
  system: raftWith({}),
  topology: oneMillisecond,
  async play(stage) {
    const group = await Group.ledByS1(stage);
    group.partition(['S1', 'S2'], ['S3']);
    await group.start('S1');
    group.crash('S1');
    await group.restart('S2');
    stage.heal();
    await group.timeOut('S3');
    await group.start('S3');
    const [{ isLeader }, { log }] = [await group.view('S3'), await group.view('S2')];
    return `S3 ${isLeader ? 'wins' : 'loses'}, and the committed entry ${log[0] === 1 ? 'stays' : 'is lost'}`;
  },
  answer: 'S3 loses, and the committed entry stays',
  ruleOff: {
    rule: 'a server saves entries before it acknowledges them, so the next leader’s majority still has them (lecture 7, why log[]?)',
    bug: 'A follower keeps new entries in memory.',
    patches: changedRaft('R29'),
  },
  anomaly: 'S3 wins, and the committed entry is lost',
};
