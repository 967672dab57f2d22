import { known } from '../../base/assert.ts';
import { oneMillisecond } from '../compare/topology.ts';
import { askedAbout } from '../question.ts';
import { Group, HEARTBEATS_MS } from './group.ts';
import { changedRaft, raftWith } from './raft-with.ts';

export const ELECTION_QUESTIONS = askedAbout(raftWith({ hasTimers: true }), oneMillisecond, {
  'two-servers': {
    question:
      'A service has two servers. What if each may go on alone when it hears nothing of the other, and the network between them breaks?',
    whatIf: true,
    system: raftWith({ servers: 2 }),
    async play(stage) {
      const group = new Group(stage);
      group.partition(['S1'], ['S2']);
      await group.timeOut('S1', 'S2');
      await group.submit('S1', 'S2');
      const views = [await group.view('S1'), await group.view('S2')];
      const working = views.filter(({ executed }) => executed.length > 0).length;
      return working === 0
        ? 'neither has a majority, so both wait'
        : `split brain: ${working} leaders each execute a command of their own`;
    },
    answer: 'neither has a majority, so both wait',
    rule: 'nothing happens without a majority of all servers, dead or alive (lecture 5, majority vote)',
    bug: 'One of two servers is enough.',
    patches: changedRaft('minority-suffices'),
    anomaly: 'split brain: 2 leaders each execute a command of their own',
    decidedBy: ['RequestVote, term 1 (lost)', 'S1: term 1, LEADER'],
  },

  'two-failures': {
    question: 'Two of five servers have crashed. Can the leader still commit a command?',
    system: raftWith({ servers: 5 }),
    async play(stage) {
      const group = await Group.ledByS1(stage);
      group.crash('S4', 'S5');
      await group.submit('S1');
      await stage.sleep(HEARTBEATS_MS);
      return (await group.view('S1')).executed.length > 0
        ? 'yes: three of five are enough'
        : 'no: it waits for the dead servers';
    },
    answer: 'yes: three of five are enough',
    rule: 'a leader proceeds as soon as it has a majority, so 2f+1 servers tolerate f failures (lecture 5)',
    bug: 'The leader waits for all servers.',
    patches: changedRaft('all-must-agree'),
    anomaly: 'no: it waits for the dead servers',
    decidedBy: ['S1: executed 1', 'S1 → S4: AppendEntries'],
  },

  'start-returns': {
    question:
      'What if the leader answered a put as soon as Start() has returned? S1 gets put(x, 1) while it is cut off, and then S2 is elected.',
    whatIf: true,
    system: raftWith({ clients: 1 }),
    async play(stage) {
      const group = await Group.ledByS1(stage);
      group.partition(['S1'], ['S2', 'S3']);
      const told = await group.ask('C1', 'put', 'S1', 'x', '1');
      await group.elect('S2');
      const x = await group.ask('C1', 'get', 'S2', 'x');
      return `C1 ${told === 'ok' ? 'is told “ok”' : `gets ${told}`}, and x is ${x || 'empty'}`;
    },
    answer: 'C1 gets no answer, and x is empty',
    rule: 'the service answers only when the command is committed and comes up the apply channel (lecture 5, Start)',
    bug: 'A put is confirmed when it is in the leader’s own log.',
    patches: changedRaft('K02'),
    anomaly: 'C1 is told “ok”, and x is empty',
    decidedBy: ['no answer', 'S1 → C1: OK'],
  },

  'follower-executes': {
    question:
      'What if a follower executed an entry as soon as it has it? Of five servers, only S2 gets the leader’s entry of term 1. The other three elect S3, which commits an entry of term 2.',
    whatIf: true,
    system: raftWith({ servers: 5 }),
    async play(stage) {
      const group = await Group.ledByS1(stage);
      group.partition(['S1', 'S2'], ['S3', 'S4', 'S5']);
      await group.submit('S1');
      await group.elect('S3');
      await group.submit('S3');
      stage.connectAll();
      await stage.sleep(HEARTBEATS_MS);
      const [s2, s3] = [await group.view('S2'), await group.view('S3')];
      return `as entry 1, S2 executes that of term ${s2.executed[0]}, and S3 that of term ${s3.executed[0]}`;
    },
    answer: 'as entry 1, S2 executes that of term 2, and S3 that of term 2',
    rule: 'followers execute an entry once the leader says that it is committed (lecture 5)',
    bug: 'A follower executes whatever it appends.',
    patches: changedRaft('executes-at-once'),
    anomaly: 'as entry 1, S2 executes that of term 1, and S3 that of term 2',
    decidedBy: ['S1 → S2: AppendEntries', 'S1 → S2: AppendEntries'],
  },

  'two-candidates': {
    question:
      'S1 and S3 cannot reach each other. Both start an election for term 1, and both request S2’s vote. Can the term have two leaders?',
    system: raftWith({}),
    async play(stage) {
      const group = new Group(stage);
      group.partition(['S1'], ['S3']);
      await group.timeOut('S1');
      await group.timeOut('S3');
      const leaders = await group.leaders();
      return leaders.length === 1
        ? `no: only ${leaders} gets the vote of S2`
        : `yes: ${leaders.join(' and ')} both lead`;
    },
    answer: 'no: only S1 gets the vote of S2',
    rule: 'a server has one vote per term, and any two majorities share a server (lecture 5)',
    bug: 'A server votes for every candidate that asks.',
    patches: changedRaft('R01'),
    anomaly: 'yes: S1 and S3 both lead',
    decidedBy: ['S2 → S3: no vote', 'S2 → S3: vote'],
  },

  'needless-election': {
    question: 'The timer of S2 goes off although the leader S1 is alive and well. Does the needless election do harm?',
    system: raftWith({}),
    async play(stage) {
      const group = await Group.ledByS1(stage);
      void group.timeOut('S2');
      await stage.sleep(0.1);
      // S2’s request has left. Nothing later of S2 reaches S1.
      group.cut({ from: 'S2', to: 'S1' });
      await stage.sleep(20);
      const leaders = await group.leaders();
      return leaders.length === 1 ? `no: ${leaders} leads now` : `yes: ${leaders.join(' and ')} both lead`;
    },
    answer: 'no: S2 leads now',
    rule: 'a server that sees a higher term becomes a follower (lecture 5: slow but safe)',
    bug: 'A server adopts a higher term, and keeps its role.',
    patches: changedRaft('R09'),
    anomaly: 'yes: S1 and S2 both lead',
    decidedBy: ['S2 → S1: RequestVote', 'S2 → S1: RequestVote'],
  },

  'failed-election': {
    question:
      'All three timers go off at the same moment, and each server votes for itself. Will there ever be a leader?',
    async play(stage) {
      const group = new Group(stage);
      await group.timeOut('S1', 'S2', 'S3');
      const leader = await group.leaderWithin(3_000);
      return leader === undefined
        ? 'no: all three stay candidates'
        : `yes: in term ${(await group.view(leader)).term}, after another timeout`;
    },
    answer: 'yes: in term 2, after another timeout',
    rule: 'a failed election leads to another timeout, and to an election for a new term (lecture 5)',
    bug: 'A candidate has no timeout.',
    patches: changedRaft('one-election'),
    anomaly: 'no: all three stay candidates',
    decidedBy: ['S3: term 2', 'no vote'],
  },

  'split-vote': {
    question: 'What if all servers had the same election timeout, and started at the same moment?',
    whatIf: true,
    async play(stage) {
      const group = new Group(stage);
      const leader = await group.leaderWithin(3_100);
      const { term } = await group.view('S1');
      return leader === undefined
        ? `the vote splits every time: no leader after ${term} elections`
        : `one server is first, and wins term ${term}`;
    },
    answer: 'one server is first, and wins term 1',
    rule: 'a random part in each timeout breaks the symmetry (lecture 5, split votes)',
    bug: 'Every timeout is 600 ms.',
    patches: changedRaft('R13'),
    anomaly: 'the vote splits every time: no leader after 5 elections',
    decidedBy: ['S2 → S1: RequestVote', 'S2 → S1: no vote'],
  },

  'rare-heartbeats': {
    question:
      'Election timeouts are 400 to 800 ms. What if the leader sent a heartbeat only once a second? Nothing fails for three seconds.',
    whatIf: true,
    async play(stage) {
      const group = await Group.ledByS1(stage);
      await stage.sleep(3_000);
      const elections = (await group.view('S1')).term - 1;
      return elections === 0 ? 'S1 stays the leader' : `there are ${elections} needless elections`;
    },
    answer: 'S1 stays the leader',
    rule: 'heartbeats suppress elections, so they must come more often than the election timeout (lecture 5)',
    bug: 'Heartbeats come every second, not every 100 ms.',
    patches: changedRaft('rare-heartbeats'),
    anomaly: 'there are 5 needless elections',
    decidedBy: ['S1 → S2: heartbeat', 'S2: term 2'],
  },

  'lost-heartbeat': {
    question:
      'Heartbeats come every 100 ms. What if the election timeout were only 120 to 180 ms, and the network dropped one heartbeat?',
    whatIf: true,
    async play(stage) {
      const group = new Group(stage);
      const leader = known(await group.leaderWithin(3_000), 'leader');
      const follower = leader === 'S1' ? 'S2' : 'S1';
      await stage.sleep(50);
      stage.begin();
      const { term } = await group.view(leader);
      const dropped = group.cut({ from: leader, to: follower });
      await stage.sleep(100);
      dropped.stop();
      await stage.sleep(HEARTBEATS_MS);
      return (await group.view(leader)).term === term
        ? 'nothing happens: the next heartbeat is in time'
        : 'a needless election deposes the leader';
    },
    answer: 'nothing happens: the next heartbeat is in time',
    rule: 'the election timeout is at least a few heartbeat intervals (lecture 5)',
    bug: 'The timeout is shorter than two heartbeat intervals.',
    patches: changedRaft('short-timeout'),
    anomaly: 'a needless election deposes the leader',
    decidedBy: [/S2 → S1: heartbeat$/, 'S1: term 2'],
  },

  'long-timeout': {
    question:
      'What if the election timeout were 10 to 20 seconds, to be safe from needless elections? The leader crashes.',
    whatIf: true,
    async play(stage) {
      const group = await Group.ledByS1(stage);
      group.crash('S1');
      const crashedAtMs = stage.world.nowMs;
      await group.leaderWithin(30_000);
      const waitedS = ((stage.world.nowMs - crashedAtMs) / 1_000).toFixed(1);
      stage.note(`${waitedS} s have passed since the crash`);
      return `the service stands still for ${waitedS} s`;
    },
    answer: 'the service stands still for 0.4 s',
    rule: 'the election timeout is short enough to react quickly to a failure (lecture 5)',
    bug: 'The timeout is 10 to 20 s, not 400 to 800 ms.',
    patches: changedRaft('long-timeout'),
    anomaly: 'the service stands still for 10.2 s',
    decidedBy: ['since the crash', 'since the crash'],
  },

  'minority-leader': {
    question:
      'The leader S1 is cut off together with S2. The other three elect S3. S1 does not know that, and gets a command. Does it execute the command?',
    system: raftWith({ servers: 5 }),
    async play(stage) {
      const group = await Group.ledByS1(stage);
      group.partition(['S1', 'S2'], ['S3', 'S4', 'S5']);
      await group.elect('S3');
      await group.submit('S1', 'S3');
      return (await group.view('S1')).executed.length === 0
        ? 'no: the command stays in its log, uncommitted'
        : 'yes: two leaders execute different commands';
    },
    answer: 'no: the command stays in its log, uncommitted',
    rule: 'an old leader cannot get a majority of replies, so it commits nothing (lecture 5)',
    bug: 'Two of five servers count as a majority.',
    patches: changedRaft('minority-suffices'),
    anomaly: 'yes: two leaders execute different commands',
    decidedBy: ['S1 → S2: AppendEntries', 'S1: executed 1'],
  },

  'old-leader': {
    question:
      'S1 was cut off, and S2 has been elected. Now S1 reaches the follower S3 again, but not S2. Does S1 find out that it has been deposed?',
    system: raftWith({}),
    async play(stage) {
      const group = await Group.ledByS1(stage);
      group.partition(['S1'], ['S2', 'S3']);
      await group.elect('S2');
      stage.connectAll();
      group.partition(['S1'], ['S2']);
      await stage.sleep(HEARTBEATS_MS);
      return (await group.view('S1')).isLeader
        ? 'no: it still believes that it leads'
        : 'yes: S3 refuses its heartbeat, and it steps down';
    },
    answer: 'yes: S3 refuses its heartbeat, and it steps down',
    rule: 'an old leader sees the new term in a reply to AppendEntries (lecture 5)',
    bug: 'A leader does not look at the term in replies.',
    patches: changedRaft('R38'),
    anomaly: 'no: it still believes that it leads',
    decidedBy: ['S3 → S1: refused', 'S3 → S1: refused'],
  },
});
