import { expect, test } from 'vitest';
import { known } from '../../../src/base/assert.ts';
import { firstBroken } from '../../../src/failures/obligations/obligation.ts';
import { sentenceOf } from '../../../src/failures/record/row.ts';
import { durability } from '../../../src/testkit/raft/contract.ts';
import { STATE } from '../../../src/testkit/raft/lemmas/safety/state.ts';
import { explained } from '../../scenario/search/explained.ts';

/** The mistake in a test's explanation, for the reference with one change: its rule, its words, and the thing to look at. */
async function mistakeIn(name: string, file: string, from: string, to: string): Promise<string> {
  const { explanation, code, suspects } = await explained(`raft/${name}`, [{ file, from, to }], 1, {
    checks: 'strict',
  });
  const mistake = known(
    explanation.keyEvents.find(({ role }) => role === 'mistake'),
    'mistake',
  );
  const { rule, site, field, variable } = mistake;
  const statement = code?.statementAt(site ?? -1);
  const thing = statement ? code?.textOf(statement) : (field ?? (variable && suspects[0]?.text) ?? '');
  return `${rule}: ${sentenceOf(explanation.run, mistake)} | ${thing}`.replace(/ \| $/, '');
}

const TRIMS = 'this.entries.slice(index - this.lastIncludedIndex)';

test('a variable that a restart changes is named with both values', async () => {
  expect(
    await mistakeIn('snapshots/snapshot-all-crash', 'raft/server.ts', 'new Log(saved.lastIncludedIndex,', 'new Log(0,'),
  ).toMatchInlineSnapshot(
    `"raft.durability: server 0 restarts with log.lastIncludedIndex 0, although it was 9 after its last step that saved the state | this.log = new Log(0, saved.lastIncludedTerm, saved.log);"`,
  );
});

test('a vote that was never saved is not blamed on the restart', async () => {
  const found = await mistakeIn('persistence/vote-survives-crash', 'raft/request-vote.ts', 'server.persist();', '');
  expect(found).toMatch(/^raft.persist-before-reply: server \d votes for .*, and does not persist that/);
});

test('a vote that was saved, and erased later, is not said to be unsaved', async () => {
  const { explanation } = await explained('raft/persistence/vote-survives-crash', [
    {
      file: 'raft/request-vote.ts',
      from: 'server.persist();',
      to: 'server.persist();\nsetTimeout(() => { const vote = server.votedFor; server.votedFor = null; server.persist(); server.votedFor = vote; }, 0);',
    },
  ]);
  const texts = explanation.keyEvents.map(({ text }) => text);
  expect(texts.join('\n')).toMatch(/restart/);
  expect(texts.join('\n')).not.toMatch(/does not persist/);
});

test('an entry at a wrong index is blamed on the follower that stores it there', async () => {
  expect(
    await mistakeIn('log/rejoin', 'raft/append-entries.ts', 'log.truncateFrom(index);', 'log.truncateFrom(index + 1);'),
  ).toMatchInlineSnapshot(
    `"raft.state-machine-safety/keep-index: server 2 stores {term: 2, command: "command 5"} at index 3 of log.entries, although it belongs at index 2 | this.entries.push(...entries);"`,
  );
});

test('an entry at a wrong index is blamed on the leader if its request says so', async () => {
  expect(
    await mistakeIn('log/basic-agree', 'raft/leader.ts', 'entriesFrom(nextIndex,', 'entriesFrom(1,'),
  ).toMatchInlineSnapshot(
    `"raft.state-machine-safety/true-append-request: server 2 sends AppendEntries with prevLogIndex 1, so that its entry at index 1 arrives as index 2 | entries"`,
  );
});

test('a snapshot that moves or drops later entries is blamed where the log is trimmed', async () => {
  const trims = (to: string) =>
    mistakeIn('snapshots/snapshot-basic', 'raft/log.ts', TRIMS, `this.entries.slice(${to})`);
  expect(await trims('index - this.lastIncludedIndex - 1')).toMatchInlineSnapshot(
    `"raft.state-machine-safety/trim-at-index: server 2 trims its log, and then has {term: 1, …} at index 10 of log.entries, although it belongs at index 9 | this.entries = this.entries.slice(index - this.lastIncludedIndex - 1);"`,
  );
  expect(await trims('index')).toMatchInlineSnapshot(
    `"raft.state-machine-safety/trim-at-index: server 2 takes a snapshot up to index 19, and drops the entries up to index 26 from log.entries | this.entries = this.entries.slice(index);"`,
  );
});

test('wrong data in a snapshot is followed back to the disk or the request in which it first was', async () => {
  const name = 'snapshots/snapshot-install';
  expect(
    await mistakeIn(name, 'raft/server.ts', 'saveState(this.encodeState())', "save(this.encodeState(), '')"),
  ).toMatchInlineSnapshot(
    `"raft.durability/save-snapshot: server 2 replaces its saved snapshot up to index 9 with an empty snapshot"`,
  );
  expect(await mistakeIn(name, 'raft/leader.ts', 'readSnapshot()', 'readState()')).toMatchInlineSnapshot(
    `"raft.state-machine-safety/send-snapshot: server 2 sends InstallSnapshot with other data than its saved snapshot up to index 9 | data"`,
  );
});

test('a wrong term for a snapshot is blamed where it is written, not where entries are rejected', async () => {
  expect(
    await mistakeIn(
      'snapshots/vote-after-snapshot',
      'raft/install-snapshot.ts',
      'log, lastIncludedIndex, lastIncludedTerm)',
      'log, lastIncludedIndex, args.term)',
    ),
  ).toMatchInlineSnapshot(
    `"raft.follows-paper/snapshot-term: server 0 trims its log up to index 9 with log.lastIncludedTerm 2, although that entry has term 1 | this.lastIncludedTerm = term;"`,
  );
});

test('a deposed leader that goes on after a reply is blamed for acting on the reply', async () => {
  expect(
    await mistakeIn(
      'log/rejoin',
      'raft/leader.ts',
      "server.role === 'leader' && server.currentTerm === callTerm",
      'true',
    ),
  ).toMatchInlineSnapshot(
    `"raft.follows-paper/late-reply: server 2 acts on a stale reply to its AppendEntries of term 1, and sends AppendEntries with term 2, although it was not elected in that term"`,
  );
});

test('a log that is never trimmed is blamed on the first snapshot', async () => {
  expect(
    await mistakeIn('snapshots/snapshot-basic', 'raft.ts', 'log.discardThrough(index, log.termAt(index));', ''),
  ).toMatchInlineSnapshot(
    `"raft.log-compaction: server 0 gets a snapshot up to index 9 from its service, and its saved state does not get smaller"`,
  );
});

test('an entry that is never committed is not blamed on a matchIndex that the run has not confirmed', async () => {
  const from = 'recordMatch(server, peer, args.prevLogIndex + args.entries.length);';
  const to = 'server.nextIndex[peer] = args.prevLogIndex + args.entries.length + 1;';
  expect(await mistakeIn('log/basic-agree', 'raft/leader.ts', from, to)).toMatchInlineSnapshot(
    `"raft.commit-needs-a-majority: server 2 knows that 3 of 3 servers have index 1, and still sends leaderCommit 0 | if (n === server.commitIndex || !mayCommitByCounting(server, n)) return;"`,
  );
});

test('a snapshot that is erased after a restart is blamed on the restart that has not read it', async () => {
  const from = 'persistWithSnapshot(snapshot: string): void {';
  const to = `snapshot = '';
    persist(): void { this.persistWithSnapshot(this.snapshot); }
    ${from} this.snapshot = snapshot;`;
  expect(await mistakeIn('snapshots/vote-after-snapshot', 'raft/server.ts', from, to)).toMatchInlineSnapshot(
    `"raft.durability/reload-snapshot: server 1 restarts with snapshot "", although it held the saved snapshot before | this.lastApplied = saved.lastIncludedIndex;"`,
  );
});

test('the state of a correct Raft has no damage', async () => {
  const { explanation, code } = await explained('raft/snapshots/snapshot-all-crash', []);
  const question = { kind: 'hang', property: durability.name, event: 0, stack: '', evidence: [] } as const;
  expect(explanation.run.record.steps.some(({ isRestart }) => isRestart)).toBe(true);
  expect(firstBroken([STATE], { run: explanation.run, question, code })).toBeUndefined();
});
