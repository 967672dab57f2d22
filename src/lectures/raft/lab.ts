import { oneMillisecond } from '../compare/topology.ts';
import { askedAbout } from '../question.ts';
import { Group, HEARTBEATS_MS } from './group.ts';
import { changedRaft, onLogs, raftWith } from './raft-with.ts';

const LOGS_WITH_S3_BEHIND = { S1: [1, 1], S2: [1, 1], S3: [1] };

export const LAB_QUESTIONS = askedAbout(raftWith({}), oneMillisecond, {
  'one-after-the-other': {
    question:
      'What if the leader called its followers one after the other, and waited for each reply? S2 takes 300 ms to answer. When is a command committed?',
    whatIf: true,
    async play(stage) {
      const group = await Group.ledByS1(stage);
      group.delay('S2', 'S1', 300);
      await group.submit('S1');
      return (await group.view('S1')).executed.length > 0
        ? 'at once, with the reply of S3'
        : 'not before the slow S2 has answered';
    },
    answer: 'at once, with the reply of S3',
    rule: 'RPCs go out in parallel, so a slow minority delays nothing (paper, section 5.1)',
    bug: 'The leader waits for each call before it makes the next one.',
    patches: changedRaft('R37'),
    anomaly: 'not before the slow S2 has answered',
    decidedBy: ['S1 → S3: AppendEntries', 'S1 → S2: AppendEntries'],
  },

  'timer-reset': {
    question:
      'What if every RequestVote restarted the election timer, even a rejected one? S3 has too short a log to win, and starts an election every 300 ms.',
    whatIf: true,
    ...onLogs(LOGS_WITH_S3_BEHIND, { hasTimers: true }),
    async play(stage) {
      const group = new Group(stage);
      for (let attempt = 0; attempt < 10; attempt++) {
        await group.timeOut('S3');
        if ((await group.leaderWithin(260)) !== undefined) return 'another server times out, and wins';
      }
      return 'the others never time out, so there is no leader';
    },
    answer: 'another server times out, and wins',
    rule: 'only the current leader’s AppendEntries or a granted vote restarts a follower’s timer (paper, Figure 2)',
    bug: 'Any RequestVote restarts the timer.',
    patches: changedRaft('R11'),
    anomaly: 'the others never time out, so there is no leader',
    decidedBy: ['S2: term 4, voted S2', 'S3: term 4'],
  },

  'old-vote': {
    question:
      'What if a candidate did not check its term when a reply arrives? The vote of S2 for term 1 reaches S1 in term 2, in which S2 has elected S3.',
    whatIf: true,
    async play(stage) {
      const group = new Group(stage);
      group.partition(['S1'], ['S3']);
      group.delay('S2', 'S1', 90);
      await group.timeOut('S1');
      await group.elect('S3');
      group.cut({ from: 'S1', to: 'S2' });
      await group.timeOut('S1');
      await stage.sleep(20);
      const leaders = await group.leaders();
      return leaders.length === 1
        ? `S1 ignores the vote, and only ${leaders} leads`
        : `${leaders.join(' and ')} both lead term 2`;
    },
    answer: 'S1 ignores the vote, and only S3 leads',
    rule: 'a vote counts only in the term in which it was asked for (paper, section 5.2)',
    bug: 'A late vote counts in the current election.',
    patches: changedRaft('R41'),
    anomaly: 'S1 and S3 both lead term 2',
    decidedBy: ['vote (late)', 'vote (late)'],
  },

  'heartbeat-check': {
    question:
      'What if a heartbeat skipped the check of prevLogTerm, since it has no entries? S1 has an uncommitted entry of term 1. It comes back when S2 has committed another entry in that place.',
    whatIf: true,
    async play(stage) {
      const group = await Group.ledByS1(stage);
      group.partition(['S1'], ['S2', 'S3']);
      await group.submit('S1');
      await group.elect('S2');
      await group.submit('S2');
      stage.connectAll();
      await stage.sleep(HEARTBEATS_MS);
      const [term] = (await group.view('S1')).executed;
      return term === 1
        ? 'S1 executes its own entry, which was never committed'
        : `S1 executes the leader’s entry of term ${term}`;
    },
    answer: 'S1 executes the leader’s entry of term 2',
    rule: 'a heartbeat is an AppendEntries like any other, and commits only what it has matched (paper, Figure 2)',
    bug: 'A heartbeat always succeeds, and its leaderCommit counts for the whole log.',
    patches: changedRaft('R16'),
    anomaly: 'S1 executes its own entry, which was never committed',
    decidedBy: ['S2 → S1: AppendEntries [2]', 'S2 → S1: heartbeat ⇒ executed 1'],
  },

  'late-append': {
    question:
      'What if a follower always truncated its log after prevLogIndex? A duplicate of the AppendEntries with entry 1 reaches S2 after it has acknowledged entry 2.',
    whatIf: true,
    async play(stage) {
      const group = await Group.ledByS1(stage);
      const link = [stage.node('S1'), stage.node('S2')] as const;
      stage.changeLinks({ duplicateProbability: 1, duplicateDelayMs: [50, 50] }, ...link);
      await group.submit('S1');
      stage.changeLinks({ duplicateProbability: 0 }, ...link);
      await group.submit('S1');
      await stage.sleep(20);
      return (await group.view('S2')).log.length === 2
        ? 'S2 keeps both entries'
        : 'S2 throws away entry 2, which is committed';
    },
    answer: 'S2 keeps both entries',
    rule: 'a follower deletes entries only if they conflict with new ones (paper, Figure 2, step 3)',
    bug: 'A follower replaces everything after prevLogIndex.',
    patches: changedRaft('R19'),
    anomaly: 'S2 throws away entry 2, which is committed',
    decidedBy: ['at 1 (a copy)', 'at 1 (a copy)'],
  },

  'match-index': {
    question:
      'What if the leader set matchIndex to the length of its log when a reply arrives? It has appended entry 2 while the reply to entry 1 was on its way.',
    whatIf: true,
    async play(stage) {
      const group = await Group.ledByS1(stage);
      group.crash('S3');
      group.delay('S2', 'S1', 30);
      await group.submit('S1');
      group.cut({ from: 'S1', to: 'S2' });
      await group.submit('S1');
      const [{ executed }, { log }] = [await group.view('S1'), await group.view('S2')];
      return executed.length > log.length
        ? 'S1 commits entry 2, which nobody else has'
        : `S1 commits entry ${executed.length} only`;
    },
    answer: 'S1 commits entry 1 only',
    rule: 'a reply acknowledges prevLogIndex plus the entries that were sent (paper, Figure 2)',
    bug: 'A reply acknowledges the leader’s whole log.',
    patches: changedRaft('R22'),
    anomaly: 'S1 commits entry 2, which nobody else has',
    decidedBy: ['reply (late)', 'reply (late)'],
  },
});
