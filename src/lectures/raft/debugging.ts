import { oneMillisecond } from '../compare/topology.ts';
import { askedAbout } from '../question.ts';
import { Group, HEARTBEATS_MS } from './group.ts';
import { changedRaft, raftWith } from './raft-with.ts';

export const DEBUGGING_QUESTIONS = askedAbout(raftWith({ hasTimers: true }), oneMillisecond, {
  'strictly-longer': {
    question:
      'A student’s servers vote only for a candidate whose log is longer than their own: > in the place of >=. Which symptom does the first test show?',
    whatIf: true,
    async play(stage) {
      const group = new Group(stage);
      return (await group.leaderWithin(2_000)) === undefined
        ? 'terms go up and up, and nobody gets a vote'
        : 'none: a leader is elected';
    },
    answer: 'none: a leader is elected',
    rule: 'a candidate’s log must be at least as up to date as the voter’s, so an equal log will do (paper, Figure 2)',
    bug: 'An equal log gets no vote.',
    patches: changedRaft('R08'),
    anomaly: 'terms go up and up, and nobody gets a vote',
    decidedBy: ['S1 → S2: vote', 'S1 → S2: no vote'],
  },

  'vote-not-cleared': {
    question:
      'A student’s servers keep votedFor when they see a higher term. The first election works. What happens when that leader crashes?',
    whatIf: true,
    async play(stage) {
      const group = await Group.ledByS1(stage);
      group.crash('S1');
      return (await group.leaderWithin(2_000)) === undefined
        ? 'no second leader is elected'
        : 'another server is elected';
    },
    answer: 'another server is elected',
    rule: 'votedFor belongs to one term, and is reset in the next (paper, Figure 2)',
    bug: 'The vote of an old term still binds a server.',
    patches: changedRaft('R05'),
    anomaly: 'no second leader is elected',
    decidedBy: ['S3 → S2: vote', 'S3 → S2: no vote'],
  },

  'server-zero': {
    question:
      'A student’s code treats votedFor = 0 as “no vote”, and S1 has id 0. S1 and S3 both ask S2 for its vote in term 1. What does the test see?',
    whatIf: true,
    system: raftWith({}),
    async play(stage) {
      const group = new Group(stage);
      group.partition(['S1'], ['S3']);
      await group.timeOut('S1');
      await group.timeOut('S3');
      const leaders = await group.leaders();
      return leaders.length === 1 ? `one leader, ${leaders}` : `two leaders in one term, ${leaders.join(' and ')}`;
    },
    answer: 'one leader, S1',
    rule: 'a server has one vote per term, whatever the candidate’s id (paper, section 5.2)',
    bug: 'A vote for server 0 counts as none.',
    patches: changedRaft('R55'),
    anomaly: 'two leaders in one term, S1 and S3',
    decidedBy: ['S2 → S3: no vote', 'S2 → S3: vote'],
  },

  'votes-counted-twice': {
    question:
      'A student’s candidate counts replies, and asks again when one is slow. Of five servers, S1 reaches only the slow S2. Can S1 become the leader?',
    whatIf: true,
    system: raftWith({ servers: 5 }),
    async play(stage) {
      const group = new Group(stage);
      group.partition(['S1', 'S2'], ['S3', 'S4', 'S5']);
      group.delay('S2', 'S1', 150);
      await group.timeOut('S1');
      await stage.sleep(HEARTBEATS_MS);
      return (await group.view('S1')).isLeader ? 'yes: it counts the vote of S2 twice' : 'no: it has two votes of five';
    },
    answer: 'no: it has two votes of five',
    rule: 'a majority counts distinct servers (paper, section 5.2)',
    bug: 'Every reply with a vote counts.',
    patches: changedRaft('R40'),
    anomaly: 'yes: it counts the vote of S2 twice',
    decidedBy: ['S2 → S1: vote (late)', '⇒ LEADER'],
  },
});
