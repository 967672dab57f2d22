import { oneMillisecond } from '../compare/topology.ts';
import { askedAbout } from '../question.ts';
import { Group } from './group.ts';
import { changedRaft, type Logs, onLogs, raftWith } from './raft-with.ts';

/** Ongaro & Ousterhout 2014, Figure 7. L is the leader of term 8, at the top. */
const FIGURE_7: Logs = {
  L: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
  a: [1, 1, 1, 4, 4, 5, 5, 6, 6],
  b: [1, 1, 1, 4],
  c: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
  d: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
  e: [1, 1, 1, 4, 4, 4, 4],
  f: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
};

/** Ongaro & Ousterhout 2014, Figure 8, at time (b). */
const FIGURE_8: Logs = { S1: [1, 2], S2: [1, 2], S3: [1], S4: [1], S5: [1, 3] };

const LOGS_BEFORE_TERM_6 = { S1: [3], S2: [3, 3, 4], S3: [3, 3, 5] };

const LOGS_AFTER_TERM_8 = { S1: [5, 6, 7], S2: [5, 8], S3: [5, 8] };

const LOGS_AFTER_TERM_7 = { S1: [5, 6, 7], S2: [5], S3: [5] };

const LOGS_OF_TERM_1 = { S1: [1, 1], S2: [1, 1], S3: [1] };

const endingIn = (term: number): number[] => [4, ...Array.from({ length: 10 }, () => term)];
const DIVERGED_LOGS = { S1: endingIn(5), S2: endingIn(6), S3: endingIn(6) };

const ON_FIGURE_7 = onLogs(FIGURE_7, { term: 8 });

export const LOG_QUESTIONS = askedAbout(raftWith({}), oneMillisecond, {
  'roll-back': {
    question:
      'The logs show the term of each entry. S3 is elected for term 6, and appends an entry. What does the log of S2 hold afterwards?',
    ...onLogs(LOGS_BEFORE_TERM_6),
    async play(stage) {
      const group = new Group(stage);
      await group.elect('S3');
      await group.submit('S3');
      return `S2 has ${(await group.view('S2')).log.join(' ')}, and the leader ${(await group.view('S3')).log.join(' ')}`;
    },
    answer: 'S2 has 3 3 5 6, and the leader 3 3 5 6',
    rule: 'a follower rejects entries unless prevLogTerm matches, and the leader backs up until it does (lecture 7)',
    bug: 'A follower does not compare prevLogTerm.',
    patches: changedRaft('R59'),
    anomaly: 'S2 has 3 3 4 6, and the leader 3 3 5 6',
    decidedBy: ['S2 → S3: refused', '⇒ log 3 3 4 6'],
  },

  'longest-log': {
    question:
      'Why not elect the server with the longest log? The entry of term 8 is on a majority, and may be committed. S1, whose log is longer but lacks that entry, starts an election.',
    whatIf: true,
    ...onLogs(LOGS_AFTER_TERM_8),
    async play(stage) {
      const group = new Group(stage);
      await group.timeOut('S1');
      await group.submit('S1');
      const [{ isLeader }, { log }] = [await group.view('S1'), await group.view('S2')];
      return `S1 ${isLeader ? 'wins' : 'loses'}, and the entry of term 8 ${log.includes(8) ? 'stays' : 'is overwritten'}`;
    },
    answer: 'S1 loses, and the entry of term 8 stays',
    rule: 'the log with the higher last term is more up to date, whatever its length (lecture 7, election restriction)',
    bug: 'Voters compare the lengths of logs.',
    patches: changedRaft('R07'),
    anomaly: 'S1 wins, and the entry of term 8 is overwritten',
    decidedBy: ['S2 → S1: no vote', 'S2 → S1: vote'],
  },

  'next-term': {
    question:
      'S1 was elected for terms 6 and 7, but replicated no entry from those terms. It crashes, and S2 and S3 reboot with logs that end in term 5. For which term is S2 elected?',
    ...onLogs(LOGS_AFTER_TERM_7, { term: 7 }),
    async play(stage) {
      const group = new Group(stage);
      group.crash('S1');
      await group.restart('S2', 'S3');
      await group.elect('S2');
      const { term } = await group.view('S2');
      return `for term ${term}, which ${LOGS_AFTER_TERM_7.S1.includes(term) ? 'has had a leader already' : 'is new'}`;
    },
    answer: 'for term 8, which is new',
    rule: 'a majority has learned of term 7 while voting, and has saved it (lecture 7)',
    bug: 'A server that reboots uses the term of its last entry as currentTerm.',
    patches: changedRaft('forgets-term'),
    anomaly: 'for term 6, which has had a leader already',
    decidedBy: ['S2: term 8', 'S2: term 6'],
  },

  'same-last-term': {
    question:
      'All logs end in term 1, and entry 2 is committed. S1 is down. Can S3, which lacks that entry, be elected?',
    ...onLogs(LOGS_OF_TERM_1),
    async play(stage) {
      const group = new Group(stage);
      group.crash('S1');
      await group.timeOut('S3');
      await group.submit('S3');
      const { log } = await group.view('S2');
      return `${(await group.view('S3')).isLeader ? 'yes' : 'no'}, and entry 2 of S2 ${log[1] === 1 ? 'stays' : 'is overwritten'}`;
    },
    answer: 'no, and entry 2 of S2 stays',
    rule: 'with the same last term, a candidate needs a log that is at least as long (lecture 7, election restriction)',
    bug: 'Voters compare only the last terms.',
    patches: changedRaft('R58'),
    anomaly: 'yes, and entry 2 of S2 is overwritten',
    decidedBy: ['S2 → S3: no vote', 'S2 → S3: vote'],
  },

  'figure-7': {
    question:
      'Figure 7 of the Raft paper: the leader L is dead, and a candidate needs four of seven votes. Which servers could be elected?',
    ...ON_FIGURE_7,
    async play(stage) {
      const group = new Group(stage);
      const candidates = ['a', 'b', 'c', 'd', 'e', 'f'];
      const elections: { candidate: string; voters: string[]; isLeader: boolean }[] = [];
      group.crash('L');
      for (const candidate of candidates) {
        await group.timeOut(candidate);
        const views = await Promise.all(candidates.map((server) => group.view(server)));
        const voters = candidates.filter((_, i) => views[i]?.votedFor === candidate);
        elections.push({ candidate, voters, isLeader: views.some(({ isLeader }) => isLeader) });
        // Every candidate finds the logs of the figure.
        await Promise.all(candidates.map((server) => stage.call(stage.node(server), 'reset')));
        await group.restart(...candidates);
      }
      stage.begin();
      for (const { candidate, voters, isLeader } of elections)
        stage.note(`${candidate} ${isLeader ? 'wins' : 'loses'} with the votes of ${voters.join(', ')}`);
      return `these can win: ${elections.flatMap(({ candidate, isLeader }) => (isLeader ? candidate : [])).join(', ')}`;
    },
    answer: 'these can win: a, c, d',
    rule: 'a server votes only for a candidate whose log is at least as up to date as its own (lecture 7, The Question)',
    bug: 'Voters do not look at logs.',
    patches: changedRaft('R06'),
    anomaly: 'these can win: a, b, c, d, e, f',
    decidedBy: ['b loses', 'b wins'],
  },

  'no-veto': {
    question:
      'Figure 7 of the Raft paper: the leader is dead, and server (a) starts an election. The log of (d) has a higher last term, and its rejection arrives first. Can (d) keep (a) from winning?',
    ...ON_FIGURE_7,
    async play(stage) {
      const group = new Group(stage);
      group.crash('L');
      for (const voter of ['b', 'c', 'e', 'f']) group.delay(voter, 'a', 1);
      await stage.sleep(1);
      stage.begin();
      await group.timeOut('a');
      return (await group.view('a')).isLeader ? 'no: a wins without d' : 'yes: a gives up';
    },
    answer: 'no: a wins without d',
    rule: 'a candidate needs a majority, and no particular vote (lecture 7)',
    bug: 'A candidate gives up at the first rejection.',
    patches: changedRaft('veto'),
    anomaly: 'yes: a gives up',
    decidedBy: ['⇒ LEADER', 'd → a: no vote'],
  },

  'figure-8': {
    question:
      'Figure 8: S1 leads term 4, and replicates its old entry from term 2 to S3. What if it committed the entry now, since a majority has it? Then S1 crashes, and S5 starts an election.',
    whatIf: true,
    ...onLogs(FIGURE_8),
    async play(stage) {
      const group = new Group(stage);
      group.partition(['S1', 'S2', 'S3'], ['S4', 'S5']);
      await group.elect('S1');
      const [, first] = (await group.view('S1')).executed;
      group.crash('S1');
      stage.connectAll();
      await group.elect('S5');
      await group.submit('S5');
      const [, second] = (await group.view('S5')).executed;
      return `as entry 2, S1 executes ${first === undefined ? 'nothing' : `that of term ${first}`}, and S5 that of term ${second}`;
    },
    answer: 'as entry 2, S1 executes nothing, and S5 that of term 3',
    rule: 'a leader commits by counting replicas only for entries of its own term (paper, section 5.4.2)',
    bug: 'An entry of any term is committed when a majority has it.',
    patches: changedRaft('R21'),
    anomaly: 'as entry 2, S1 executes that of term 2, and S5 that of term 3',
    decidedBy: ['S1 → S3: AppendEntries', 'S1: executed 1 2'],
  },

  'own-term-commits': {
    question:
      'Figure 8: S1 leads term 4, and gets its entry of term 2 and a new one of term 4 onto S2 and S3. Then it crashes. Can S5 still overwrite the entry of term 2?',
    ...onLogs(FIGURE_8),
    async play(stage) {
      const group = new Group(stage);
      group.partition(['S1', 'S2', 'S3'], ['S4', 'S5']);
      await group.elect('S1');
      await group.submit('S1');
      stage.begin();
      group.crash('S1');
      stage.connectAll();
      const hasWon = await group.elect('S5');
      return `${(await group.view('S2')).log.includes(2) ? 'no' : 'yes'}: S5 ${hasWon ? 'wins' : 'loses'} the election`;
    },
    answer: 'no: S5 loses the election',
    rule: 'every majority has a server whose log ends in term 4, and that one refuses S5 (lecture 7, election restriction)',
    bug: 'Voters do not look at logs.',
    patches: changedRaft('R06'),
    anomaly: 'yes: S5 wins the election',
    decidedBy: ['S2 → S5: no vote', 'S2 → S5: vote'],
  },

  'fast-backup': {
    question:
      'S2 is elected. S1 has ten entries of term 5 that must be overwritten. With the fast backup of the lecture, how many AppendEntries does S1 reject?',
    ...onLogs(DIVERGED_LOGS),
    async play(stage) {
      const group = new Group(stage);
      let refusals = 0;
      stage.world.observers.add({
        onReply: (_rpc, reply) => void (refusals += Number(JSON.parse(reply).success === false)),
      });
      await group.elect('S2');
      return `S1 refuses ${refusals} of them`;
    },
    answer: 'S1 refuses 1 of them',
    rule: 'a rejection carries XTerm and XIndex, so that the leader skips a whole term (lecture 7, how to roll back quickly)',
    bug: 'The leader backs up one entry per RPC, as in Figure 2.',
    patches: changedRaft('R26'),
    anomaly: 'S1 refuses 10 of them',
    decidedBy: ['S2 → S1: AppendEntries', 'AppendEntries [6] at 11'],
  },
});
