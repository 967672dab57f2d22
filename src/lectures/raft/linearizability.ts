import { oneMillisecond } from '../compare/topology.ts';
import { askedAbout } from '../question.ts';
import { Group, HEARTBEATS_MS } from './group.ts';
import { History, judgedAt } from './history.ts';
import { changedRaft, raftWith } from './raft-with.ts';

export const LINEARIZABILITY_QUESTIONS = askedAbout(raftWith({ clients: 3 }), oneMillisecond, {
  'overlapping-reads': {
    question:
      'Wx1 writes 1 to x, and Rx1 reads 1. The read that began first sees the newer value. Is this history linearizable?',
    figure: ['|-Wx1-|   |---Wx2---|', '        |------Rx2------|', '         |-Rx1-|'],
    async play(stage) {
      const history = await History.after(stage, '1');
      history.group.delay('C2', 'S1', 30);
      const slowRead = history.read('C2');
      await stage.sleep(1);
      const quickRead = history.read('C3');
      await stage.sleep(1);
      await Promise.all([history.write('C1', '2'), slowRead, quickRead]);
      return history.verdict();
    },
    answer: 'yes: the history with Rx1 and then Rx2 is linearizable',
    rule: 'an operation may take effect at any moment between request and reply, here in the order Wx1 Rx1 Wx2 Rx2 (lecture 7, history 1)',
    bug: 'A wrong definition orders operations by their invocation times.',
    playedOn: judgedAt('callAtMs', raftWith({ clients: 3 })),
    anomaly: 'no: the history with Rx1 and then Rx2 is not linearizable',
  },

  'new-then-old': {
    question:
      'Both reads overlap the write of 2. The first one sees 2, and the second one, which begins after it, sees 1. Is this history linearizable?',
    figure: ['|-Wx1-| |--------Wx2--------|', '          |-Rx2-|', '                  |-Rx1-|'],
    whatIf: true,
    async play(stage) {
      const history = await History.after(stage, '1');
      history.group.delay('S1', 'C1', 50);
      history.group.delay('S1', 'S3', 50);
      const slowWrite = history.write('C1', '2');
      await stage.sleep(5);
      await history.read('C2');
      await history.read('C3', 'S3');
      await slowWrite;
      return history.verdict();
    },
    answer: 'yes: the history with Rx2 and then Rx2 is linearizable',
    rule: 'gets go through the log, so once a read has seen a write, all later reads do (lecture 7, history 2)',
    bug: 'Every server answers gets from its own table. That makes a cycle: Wx2 before Rx2 before Rx1 before Wx2.',
    patches: changedRaft('followers-answer'),
    anomaly: 'no: the history with Rx2 and then Rx1 is not linearizable',
    decidedBy: ['S3 → C3: ErrWrongLeader', 'S3 → C3: 1'],
  },

  'concurrent-writes': {
    question:
      'The write of 2 begins after the write of 1, but a reader sees first 2 and then 1. Is this history linearizable?',
    figure: ['|-Wx0-| |----------Wx1----------|', '          |-Wx2-|', '                  |-Rx2-|         |-Rx1-|'],
    async play(stage) {
      const history = await History.after(stage, '0');
      history.group.delay('C1', 'S1', 30);
      const slowWrite = history.write('C1', '1');
      await stage.sleep(1);
      await history.write('C2', '2');
      await history.read('C3');
      await slowWrite;
      await history.read('C3');
      return history.verdict();
    },
    answer: 'yes: the history with Rx2 and then Rx1 is linearizable',
    rule: 'a service may choose either order for concurrent writes, here Wx0 Wx2 Rx2 Wx1 Rx1 (lecture 7, history 3)',
    bug: 'A wrong definition orders operations by their invocation times.',
    playedOn: judgedAt('callAtMs', raftWith({ clients: 3 })),
    anomaly: 'no: the history with Rx2 and then Rx1 is not linearizable',
  },

  'stale-value': {
    question:
      'A write of 1 ends, and then a write of 2. A read that begins after both returns 1. Is this history linearizable?',
    figure: ['|-Wx1-|', '        |-Wx2-|', '                |-Rx1-|'],
    whatIf: true,
    async play(stage) {
      const history = await History.after(stage, '1');
      history.group.delay('S1', 'S3', 50);
      await history.write('C1', '2');
      await history.read('C2', 'S3');
      return history.verdict();
    },
    answer: 'yes: the history with Rx2 is linearizable',
    rule: 'gets go through the log, so they never see a replica that lags (lecture 7, history 5)',
    bug: 'Every server answers gets from its own table. Rx1 comes after Wx2 by its time, but before it by its value.',
    patches: changedRaft('followers-answer'),
    anomaly: 'no: the history with Rx1 is not linearizable',
    decidedBy: ['S3 → C2: ErrWrongLeader', 'S3 → C2: 1'],
  },

  'late-reply': {
    question: 'The reply to a read takes long, and says 3 when x has been 4 for a while. Is this history linearizable?',
    figure: ['C1: |-Wx3-|     |-Wx4-|', 'C2:         |-Rx3-------------|'],
    async play(stage) {
      const history = await History.after(stage, '3');
      history.group.delay('S1', 'C2', 50);
      const slowRead = history.read('C2');
      await stage.sleep(5);
      await history.write('C1', '4');
      await slowRead;
      return history.verdict();
    },
    answer: 'yes: the history with Rx3 is linearizable',
    rule: 'an operation may take effect at any moment between request and reply, here in the order Wx3 Rx3 Wx4 (lecture 7, history 6)',
    bug: 'A wrong definition orders operations by their response times.',
    playedOn: judgedAt('returnAtMs', raftWith({ clients: 3 })),
    anomaly: 'no: the history with Rx3 is not linearizable',
    decidedBy: ['3 (late)', '3 (late)'],
  },

  'resend-to-new-leader': {
    question:
      'The leader executes append(x, a), its reply gets lost, and it crashes. The client sends the request to the next leader. Is “a” appended twice?',
    system: raftWith({ clients: 1 }),
    async play(stage) {
      const group = await Group.ledByS1(stage);
      group.cut({ from: 'S1', to: 'C1' });
      await group.ask('C1', 'append', 'S1', 'x', 'a');
      await stage.sleep(HEARTBEATS_MS);
      group.crash('S1');
      await group.elect('S2');
      await group.ask('C1', 'resend', 'S2');
      const x = await group.ask('C1', 'get', 'S2', 'x');
      return `${x === 'a' ? 'no' : 'yes'}: x is “${x}”`;
    },
    answer: 'no: x is “a”',
    rule: 'the request’s id is in the log, and every replica fills its duplicate table as it executes (lecture 7)',
    bug: 'Replicas keep no duplicate table.',
    patches: changedRaft('no-duplicate-table'),
    anomaly: 'yes: x is “aa”',
    decidedBy: ['C1 → S2: append', 'C1 → S2: append'],
  },

  'twice-in-the-log': {
    question:
      'A client sends append(x, a) again before the first copy is executed, so the command is in the log twice. Is “a” appended twice?',
    system: raftWith({ clients: 1 }),
    async play(stage) {
      const group = await Group.ledByS1(stage);
      await Promise.all([group.ask('C1', 'append', 'S1', 'x', 'a'), group.ask('C1', 'resend', 'S1')]);
      const x = await group.ask('C1', 'get', 'S1', 'x');
      return `${x === 'a' ? 'no' : 'yes'}: x is “${x}”`;
    },
    answer: 'no: x is “a”',
    rule: 'the service checks the duplicate table when a command arrives on the apply channel (lecture 7)',
    bug: 'The service checks only when a request arrives.',
    patches: changedRaft('K03'),
    anomaly: 'yes: x is “aa”',
  },

  'table-in-snapshot': {
    question:
      'The reply to append(x, a) gets lost. The servers take snapshots and reboot. Then the client sends the request again. Is “a” appended twice?',
    system: raftWith({ clients: 1, maxRaftState: 1 }),
    async play(stage) {
      const group = await Group.ledByS1(stage);
      group.cut({ from: 'S1', to: 'C1' });
      await group.ask('C1', 'append', 'S1', 'x', 'a');
      await stage.sleep(HEARTBEATS_MS);
      await group.restart('S1', 'S2', 'S3');
      await group.elect('S2');
      await group.ask('C1', 'resend', 'S2');
      const x = await group.ask('C1', 'get', 'S2', 'x');
      return `${x === 'a' ? 'no' : 'yes'}: x is “${x}”`;
    },
    answer: 'no: x is “a”',
    rule: 'a snapshot contains the duplicate table (lecture 7)',
    bug: 'A snapshot has only keys and values.',
    patches: changedRaft('K04'),
    anomaly: 'yes: x is “aa”',
    decidedBy: ['C1 → S2: append', 'C1 → S2: append'],
  },

  'get-without-log': {
    question:
      'What if the leader answered a get at once, from its own table? S1 is cut off with x = 1. S2 is elected, and confirms put(x, 2). Then C2 asks S1.',
    whatIf: true,
    system: raftWith({ clients: 2 }),
    async play(stage) {
      const group = await Group.ledByS1(stage);
      await group.ask('C1', 'put', 'S1', 'x', '1');
      stage.begin();
      group.partition(['S1'], ['S2', 'S3']);
      await group.elect('S2');
      await group.ask('C1', 'put', 'S2', 'x', '2');
      const x = await group.ask('C2', 'get', 'S1', 'x');
      return x === '1' ? 'C2 reads the stale x = 1' : `C2 gets ${x} from S1`;
    },
    answer: 'C2 gets no answer from S1',
    rule: 'a get is committed like a put, which proves that the server still leads (lecture 7, read-only operations)',
    bug: 'A server that believes it is leader answers gets locally.',
    patches: changedRaft('K01'),
    anomaly: 'C2 reads the stale x = 1',
    decidedBy: ['C2 → S1: get x', 'S1 → C2: 1'],
  },
});
