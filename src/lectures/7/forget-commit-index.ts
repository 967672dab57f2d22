import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group, HEARTBEATS_MS } from '../raft/group.ts';
import { changedRaft, raftWith } from '../raft/raft-with.ts';

export const forgetCommitIndex: Question = {
  id: 'forget-commit-index',
  question:
    'commitIndex is not saved. S1 reboots with two entries in its log, of which only the first was committed. Is it a problem that S1 has forgotten this?',
  system: raftWith({}),
  topology: oneMillisecond,
  async play(stage) {
    const group = await Group.ledByS1(stage);
    await group.start('S1');
    group.partition(['S1'], ['S2', 'S3']);
    await group.start('S1');
    await group.restart('S1');
    await group.elect('S2');
    await group.start('S2');
    stage.heal();
    await stage.sleep(HEARTBEATS_MS);
    const [own, leaders] = [
      (await group.view('S1')).executed.join(' and '),
      (await group.view('S2')).executed.join(' and '),
    ];
    return own === leaders
      ? 'no: S1 executes the same entries as the new leader'
      : `yes: S1 executes entries of terms ${own}, the new leader of ${leaders}`;
  },
  answer: 'no: S1 executes the same entries as the new leader',
  ruleOff: {
    rule: 'commitIndex starts at 0, and the leader tells it again (lecture 7, volatile state)',
    bug: 'A server that reboots treats its whole log as committed.',
    patches: changedRaft('R57'),
  },
  anomaly: 'yes: S1 executes entries of terms 1 and 1, the new leader of 1 and 2',
};
