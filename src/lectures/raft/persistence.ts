import { SERVER, STORAGE } from '../../harness/machine/machine.ts';
import { oneMillisecond } from '../compare/topology.ts';
import { askedAbout } from '../question.ts';
import type { Stage } from '../stage.ts';
import { Group, HEARTBEATS_MS } from './group.ts';
import { changedRaft, raftWith } from './raft-with.ts';

const TIMED_PUTS = 10;

/** Lets all servers reboot after put(x, 1), and reads x at the next leader. */
async function readAfterReboot(stage: Stage): Promise<string> {
  const group = await Group.ledByS1(stage);
  await group.ask('C1', 'put', 'S1', 'x', '1');
  await stage.sleep(HEARTBEATS_MS);
  await group.restart('S1', 'S2', 'S3');
  await group.elect('S2');
  const x = await group.ask('C1', 'get', 'S2', 'x');
  return x === '1' ? 'yes: C1 reads x = 1' : `no: C1 reads ${x || 'nothing'}`;
}

export const PERSISTENCE_QUESTIONS = askedAbout(raftWith({}), oneMillisecond, {
  'forget-log': {
    question:
      'What if a follower forgot its log in a crash? S1 and S2 commit an entry that S3 lacks. S2 reboots, S1 dies, and S3 starts an election.',
    whatIf: true,
    async play(stage) {
      const group = await Group.ledByS1(stage);
      group.partition(['S1', 'S2'], ['S3']);
      await group.submit('S1');
      group.crash('S1');
      await group.restart('S2');
      stage.connectAll();
      await group.timeOut('S3');
      await group.submit('S3');
      const [{ isLeader }, { log }] = [await group.view('S3'), await group.view('S2')];
      return `S3 ${isLeader ? 'wins' : 'loses'}, and the committed entry ${log[0] === 1 ? 'stays' : 'is lost'}`;
    },
    answer: 'S3 loses, and the committed entry stays',
    rule: 'a server saves entries before it acknowledges them, so the next leader’s majority still has them (lecture 7, why log[]?)',
    bug: 'A follower keeps new entries in memory.',
    patches: changedRaft('R29'),
    anomaly: 'S3 wins, and the committed entry is lost',
    decidedBy: ['S2 → S3: no vote', 'S2 → S3: vote'],
  },

  'forget-vote': {
    question:
      'What if a server forgot votedFor in a crash? S2 votes for S1 and reboots. Then S3 asks for its vote in the same term.',
    whatIf: true,
    async play(stage) {
      const group = new Group(stage);
      group.partition(['S1'], ['S3']);
      await group.timeOut('S1');
      await group.restart('S2');
      await group.timeOut('S3');
      const leaders = await group.leaders();
      return leaders.length === 1
        ? `S2 refuses, and only ${leaders} leads`
        : `S2 votes again, and ${leaders.join(' and ')} both lead term 1`;
    },
    answer: 'S2 refuses, and only S1 leads',
    rule: 'a server saves its vote before it gives it (lecture 7, why votedFor?)',
    bug: 'The vote is kept in memory.',
    patches: changedRaft('R02'),
    anomaly: 'S2 votes again, and S1 and S3 both lead term 1',
    decidedBy: ['S2 → S3: no vote', 'S2 → S3: vote'],
  },

  'forget-term': {
    question:
      'What if a server forgot currentTerm in a crash? S2 helps to elect S3 for term 2, and reboots. Then S1, the leader of term 1, sends it an entry.',
    whatIf: true,
    async play(stage) {
      const group = await Group.ledByS1(stage);
      group.partition(['S1'], ['S2', 'S3']);
      await group.elect('S3');
      group.partition(['S1', 'S2'], ['S3']);
      await group.restart('S2');
      await group.submit('S1');
      return (await group.view('S1')).executed.length > 0
        ? 'S2 obeys, and the deposed S1 commits an entry that S3 lacks'
        : 'S2 refuses, and S1 commits nothing';
    },
    answer: 'S2 refuses, and S1 commits nothing',
    rule: 'a server saves currentTerm, so that it follows no superseded leader (lecture 7, why currentTerm?)',
    bug: 'A server that reboots uses the term of its last entry as currentTerm.',
    patches: changedRaft('forgets-term'),
    anomaly: 'S2 obeys, and the deposed S1 commits an entry that S3 lacks',
    decidedBy: ['S2 → S1: refused', 'S2: term 0'],
  },

  'forget-commit-index': {
    question:
      'commitIndex is not saved. S1 reboots with two entries in its log, of which only the first was committed. Is it a problem that S1 has forgotten this?',
    async play(stage) {
      const group = await Group.ledByS1(stage);
      await group.submit('S1');
      group.partition(['S1'], ['S2', 'S3']);
      await group.submit('S1');
      await group.restart('S1');
      await group.elect('S2');
      await group.submit('S2');
      stage.connectAll();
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
    rule: 'commitIndex starts at 0, and the leader tells it again (lecture 7, volatile state)',
    bug: 'A server that reboots treats its whole log as committed.',
    patches: changedRaft('R57'),
    anomaly: 'yes: S1 executes entries of terms 1 and 1, the new leader of 1 and 2',
    decidedBy: ['S2 → S1: heartbeat ⇒ term 2', 'executed 1 1'],
  },

  'slow-disk': {
    question:
      'A round trip takes 1 ms. What if the servers had hard disks, which need 10 ms for a write: how many puts per second would one client get?',
    whatIf: true,
    system: raftWith({ clients: 1, machine: SERVER }),
    async play(stage) {
      const group = await Group.ledByS1(stage);
      await stage.sleep(HEARTBEATS_MS);
      const startMs = stage.world.nowMs;
      for (let i = 0; i < TIMED_PUTS; i++) await group.ask('C1', 'put', 'S1', 'x', `${i}`);
      const perS = (1_000 * TIMED_PUTS) / (stage.world.nowMs - startMs);
      return `about ${Number(perS.toPrecision(2))} puts per second`;
    },
    answer: 'about 400 puts per second',
    rule: 'every entry waits for the disks of the leader and of a follower, so these must be quick, as SSDs are (lecture 7)',
    bug: 'A write takes 10 ms, not 0.1 ms.',
    playedOn: raftWith({ clients: 1, machine: { ...SERVER, ...STORAGE.hardDisk } }),
    anomaly: 'about 45 puts per second',
  },

  replay: {
    question:
      'The key/value table is only in memory. After put(x, 1), all servers lose power and reboot. Is x still there?',
    system: raftWith({ clients: 1 }),
    play: readAfterReboot,
    answer: 'yes: C1 reads x = 1',
    rule: 'lastApplied starts at 0, so the service gets the whole log again (lecture 7)',
    bug: 'A server that reboots treats its log as already applied.',
    patches: changedRaft('no-replay'),
    anomaly: 'no: C1 reads nothing',
  },

  'log-grows': {
    question: 'A client puts the same key 100 times. Does a server have to keep all 100 entries?',
    system: raftWith({ clients: 1, maxRaftState: 500 }),
    async play(stage) {
      const group = await Group.ledByS1(stage);
      for (let i = 0; i < 100; i++) await group.ask('C1', 'put', 'S1', 'x', `${i}`);
      const { log, lastIncludedIndex } = await group.view('S1');
      return `${log.length < 100 ? 'no' : 'yes'}: it keeps ${log.length} entries${lastIncludedIndex > 0 ? ' and a snapshot' : ''}`;
    },
    answer: 'no: it keeps 2 entries and a snapshot',
    rule: 'the state captures the executed part of the log, so a snapshot replaces that part (lecture 7, log compaction)',
    bug: 'The service takes no snapshots.',
    playedOn: raftWith({ clients: 1 }),
    anomaly: 'yes: it keeps 100 entries',
  },

  'snapshot-restart': {
    question:
      'The servers have taken snapshots, and have discarded put(x, 1) from their logs. All of them reboot. Is x still there?',
    system: raftWith({ clients: 1, maxRaftState: 1 }),
    play: readAfterReboot,
    answer: 'yes: C1 reads x = 1',
    rule: 'after a restart, the service reads the snapshot from the disk (lecture 7)',
    bug: 'The service starts empty, and replays only the log.',
    patches: changedRaft('K09'),
    anomaly: 'no: C1 reads nothing',
  },

  'install-snapshot': {
    question: 'S3 was down, and the leader has discarded the entries that S3 lacks. Can S3 ever catch up?',
    system: raftWith({ clients: 1, maxRaftState: 1 }),
    async play(stage) {
      const group = await Group.ledByS1(stage);
      group.crash('S3');
      await group.ask('C1', 'put', 'S1', 'x', '1');
      await stage.sleep(HEARTBEATS_MS);
      await group.restart('S3');
      await stage.sleep(HEARTBEATS_MS);
      return (await group.view('S3')).lastIncludedIndex > 0
        ? 'yes: it gets the leader’s snapshot'
        : 'no: it stays empty';
    },
    answer: 'yes: it gets the leader’s snapshot',
    rule: 'a follower whose log ends before the leader’s begins gets InstallSnapshot (lecture 7)',
    bug: 'The leader has only AppendEntries.',
    patches: changedRaft('no-install-snapshot'),
    anomaly: 'no: it stays empty',
    decidedBy: ['InstallSnapshot', 'S3 → S1: refused'],
  },
});
