import { describe, expect, test } from 'vitest';
import { inFile } from '../../scenario/search/buggy.ts';
import { firstScreenOf } from '../../scenario/search/explained.ts';

const [raft, leader, apply] = ['raft.ts', 'raft/leader.ts', 'raft/apply.ts'].map(inFile);
const follower = inFile('raft/append-entries.ts');
const ids = inFile('rsm/operation-id.ts');

describe('in Raft', () => {
  test('a leader whose start() refuses commands is shown at its return', async () => {
    const screen = await firstScreenOf('raft/log/basic-agree', [
      raft('lastIndex, term, isLeader }', 'lastIndex, term, isLeader: false }'),
    ]);
    expect(screen).toMatch(/✗ .* is leader, but returns isLeader false from start\(\)/);
    expect(screen).toContain('term, isLeader: false };');
  });

  test('a prevLogTerm for an entry that does not exist is the fault of the leader', async () => {
    const screen = await firstScreenOf('raft/log/basic-agree', [
      leader('log.termAt(prevLogIndex),', 'log.termAt(log.lastIndex),'),
    ]);
    expect(screen).toMatch(/✗ .* sends AppendEntries with prevLogTerm 1, although no entry precedes/);
  });

  test('a leader that truncates its own log breaks Leader Append-Only', async () => {
    const screen = await firstScreenOf('raft/log/stale-campaigner', [
      inFile('raft/roles.ts')(
        "server.role = 'leader';",
        "server.role = 'leader';\n  server.log.truncateFrom(server.commitIndex + 1);",
      ),
    ]);
    expect(screen).toMatch(/✗ .* drops the entries up to index \d from .* while it is the leader/);
  });

  test('a leader that starts elections is the mistake', async () => {
    const roles = inFile('raft/roles.ts');
    const screen = await firstScreenOf('raft/election/initial-election', [
      roles(
        "if (server.role === 'leader') throw new Error('a leader does not stand for election');",
        'clearTimeout(server.heartbeatTimer);',
      ),
      roles('server.electionTimer.stop();', ''),
    ]);
    expect(screen).toMatch(/✗ .* starts an election, although it is leader/);
  });

  test('a no-op entry leads to the election in which it is appended', async () => {
    const screen = await firstScreenOf('raft/log/basic-agree', [
      leader(
        '  server.heartbeatTimer =',
        '  if (server.log.lastIndex === 0) server.log.append({ term: server.currentTerm, command: 0 });\n  server.persist();\n  server.heartbeatTimer =',
      ),
    ]);
    expect(screen).toMatch(/→ .* becomes leader, and changes its log.* \(a guess at the cause\)/);
  });

  test('a slow applier is shown at its pause', async () => {
    const screen = await firstScreenOf('raft/log/backup', [
      apply(
        'await server.env.apply(msg);',
        '{\nawait server.env.apply(msg);\nawait new Promise((done) => setTimeout(done, 250));\n}',
      ),
    ]);
    expect(screen).toMatch(/✗ .* applies index \d+, [\d.]+ s after it has learned that index \d+ is committed/);
    expect(screen).toContain('setTimeout(done, 250)');
  });

  test('a snapshot that is never sent leads to the condition in its way, and no other line is accused', async () => {
    const screen = await firstScreenOf('raft/snapshots/snapshot-install', [
      leader(
        'if (nextIndex <= log.lastIncludedIndex) void installSnapshot(server, peer);',
        'if (nextIndex < 0) void installSnapshot(server, peer);\nelse if (nextIndex <= log.lastIncludedIndex) return;',
      ),
    ]);
    expect(screen.match(/^✗ +\d.*/gm)).toEqual([expect.stringContaining('no snapshot, although')]);
    expect(screen).toMatch(/depends on \(a guess\):\n.*if \(nextIndex < 0\) .* → no/);
  });

  test('a follower that has the entry is not said to lack it if the leader leaves nextIndex behind', async () => {
    const screen = await firstScreenOf('raft/log/basic-agree', [
      leader('Math.max(server.nextIndex[peer]!, server.matchIndex[peer] + 1)', 'server.nextIndex[peer]!'),
      leader(
        'else if (nextIndex <= log.lastIndex)',
        'else if (server.matchIndex[peer]! >= log.lastIndex) return;\nelse if (nextIndex <= log.lastIndex)',
      ),
    ]);
    expect(screen).toMatch(/✗ .* for its log up to index 1, and keeps sending prevLogIndex 0/);
    expect(screen).toContain('server.nextIndex[peer] = server.nextIndex[peer]!;');
  });

  test('a leader that sends one entry at a time is shown at the choice of the entries', async () => {
    const screen = await firstScreenOf('raft/log/backup', [
      leader('ENTRIES_MAX = 500', 'ENTRIES_MAX = 1'),
      leader(
        '  catchUp(server, peer);\n}\n\n/** The follower',
        '  if (args.entries.length === 0) setTimeout(() => server.role === "leader" && catchUp(server, peer), 0);\n}\n\n/** The follower',
      ),
      leader('INTERVAL_MS = 100', 'INTERVAL_MS = 250'),
      leader(
        '  for (const peer of server.others) catchUp(server, peer);\n}\n\n/** The leader, which',
        '}\n\n/** The leader, which',
      ),
    ]);
    expect(screen).toMatch(/✗ .* one entry per AppendEntries, although that follower is \d+ entries behind/);
    expect(screen).toContain('log.entriesFrom(nextIndex, ENTRIES_MAX)');
  });

  test.each([
    [
      /acknowledges index \d+ of term \d+, but keeps an entry of term \d+ there/,
      'raft/log/rejoin',
      follower(
        '!log.matches(prevLogIndex + 1 + offset, entry.term)',
        'entry && prevLogIndex + 1 + offset > log.lastIndex',
      ),
    ],
    [
      /changes its log for a stale AppendEntries from term \d+ while in term/,
      'raft/persistence/persist-2',
      follower(
        'if (args.term < server.currentTerm) return { term: server.currentTerm, success: false };\n  recog',
        'if (args.term >= server.currentTerm) recog',
      ),
    ],
    [
      /replaces a conflicting entry, but keeps index \d+ of term \d+ after it/,
      'raft/persistence/figure-8-unreliable',
      follower(
        'removeConflicting(log, index);\n  log.append(...entries.slice(firstNew));',
        'const end = prevLogIndex + entries.length;\nconst tail = end < log.lastIndex ? log.entriesFrom(end + 1, 9999) : [];\nremoveConflicting(log, index);\nlog.append(...entries.slice(firstNew), ...tail);',
      ),
    ],
  ])('a follower that %s is blamed for that, not for its later steps', async (text, name, bug) => {
    expect(/^✗.*/m.exec(await firstScreenOf(name, [bug]))?.[0]).toMatch(text);
  });

  test('a commitIndex that is not updated leads to the condition in front of the write', async () => {
    const screen = await firstScreenOf('raft/log/basic-agree', [
      leader('if (n === server.commitIndex || ', 'if (n >= server.commitIndex || '),
    ]);
    expect(screen).toMatch(/✗ .* still sends leaderCommit 0\n(.*\n)+ \d+ │ if \(n >= server.commitIndex .* → yes/);
  });
});

test('a clerk that returns a server’s early reply is not accused', async () => {
  const screen = await firstScreenOf('shardctrler/concurrent-leave-join', [
    ids('private latest = 0;', 'private latest = -1;'),
  ]);
  expect(screen).not.toMatch(/✗ \S+ ms clerk/);
});
