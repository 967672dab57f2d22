import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, raftWith } from '../raft/raft-with.ts';

export const twiceInTheLog: Question = {
  id: 'twice-in-the-log',
  question:
    'A client sends append(x, a) again before the first copy is executed, so the command is in the log twice. Is “a” appended twice?',
  system: raftWith({ clients: 1 }),
  topology: oneMillisecond,
  async play(stage) {
    const group = await Group.ledByS1(stage);
    await Promise.all([group.ask('C1', 'append', 'S1', 'x', 'a'), group.ask('C1', 'resend', 'S1')]);
    const x = await group.ask('C1', 'get', 'S1', 'x');
    return `${x === 'a' ? 'no' : 'yes'}: x is “${x}”`;
  },
  answer: 'no: x is “a”',
  ruleOff: {
    rule: 'the service checks the duplicate table when a command arrives on the apply channel (lecture 7)',
    bug: 'The service checks only when a request arrives.',
    patches: changedRaft('K03'),
  },
  anomaly: 'yes: x is “aa”',
};
