import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, figureOf, raftWith } from '../raft/raft-with.ts';

const LOGS = { S1: [1, 1], S2: [1, 1], S3: [1] };

export const timerReset: Question = {
  id: 'timer-reset',
  question:
    'What if every RequestVote restarted the election timer, even a rejected one? S3 has too short a log to win, and starts an election every 300 ms.',
  figure: figureOf(LOGS),
  whatIf: true,
  system: raftWith({ servers: LOGS, hasTimers: true }),
  topology: oneMillisecond,
  async play(stage) {
    const group = new Group(stage);
    for (let attempt = 0; attempt < 10; attempt++) {
      await group.timeOut('S3');
      if ((await group.leaderWithin(260)) !== undefined) return 'another server times out, and wins';
    }
    return 'the others never time out, so there is no leader';
  },
  answer: 'another server times out, and wins',
  ruleOff: {
    rule: 'only the current leader’s AppendEntries or a granted vote restarts a follower’s timer (paper, Figure 2)',
    bug: 'Any RequestVote restarts the timer.',
    patches: changedRaft('R11'),
  },
  anomaly: 'the others never time out, so there is no leader',
};
