import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, raftWith } from '../raft/raft-with.ts';

export const lateAppend: Question = {
  id: 'late-append',
  question:
    'What if a follower always truncated its log after prevLogIndex? A duplicate of the AppendEntries with entry 1 reaches S2 after it has acknowledged entry 2.',
  whatIf: true,
  system: raftWith({}),
  topology: oneMillisecond,
  async play(stage) {
    const group = await Group.ledByS1(stage);
    const link = { kind: 'link-quality', from: [stage.node('S1').id], to: [stage.node('S2').id] } as const;
    stage.faults.inject({ ...link, change: { duplicateProbability: 1, duplicateDelayMs: [50, 50] } });
    await group.start('S1');
    stage.faults.inject({ ...link, change: { duplicateProbability: 0 } });
    await group.start('S1');
    await stage.sleep(20);
    return (await group.view('S2')).log.length === 2
      ? 'S2 keeps both entries'
      : 'S2 throws away entry 2, which is committed';
  },
  answer: 'S2 keeps both entries',
  ruleOff: {
    rule: 'a follower deletes entries only if they conflict with new ones (paper, Figure 2, step 3)',
    bug: 'A follower replaces everything after prevLogIndex.',
    patches: changedRaft('R19'),
  },
  anomaly: 'S2 throws away entry 2, which is committed',
};
