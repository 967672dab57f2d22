import { expect } from 'vitest';
import { explainRun, type FullExplanation } from '../../../../../../src/failures/explain/explain-run.ts';
import { wordedTable } from '../../../../../../src/failures/record/table.ts';
import { linesOfStall, waitsOf } from '../../../../failures/waits-of.ts';
import { check } from './check.ts';

function tableOf({ explanation, table }: FullExplanation): string {
  const { title, rows } = wordedTable(explanation.run, table);
  return [title, ...rows.map(({ who, text }) => `${who}: ${text}`)].join('\n');
}

export const HANGS = [
  check('a follower that stays behind shows the leader’s variables for it', ['R53'], (full) => {
    expect(waitsOf(full).split('\n')).toEqual([
      'server 2 last sent server 0 AppendEntries {term: 1, leaderId: 2, prevLogIndex: 1, prevLogTerm: 1, entries: [], leaderCommit: 2}',
      'server 0 has applied nothing after index 1, although index 2 is committed',
      '  raft/leader.ts: for (const peer of server.others) void appendEntries(server, peer, []);',
      '  raft/leader.ts: entries,',
      '  raft/leader.ts: server.heartbeatTimer = setTimeout(() => sendHeartbeats(server), HEARTBEAT_INTERVAL_MS);',
    ]);
  }),

  check('silence is measured for each follower, and shows the line that leaves one out', ['R61'], (full) => {
    expect(waitsOf(full)).toMatch(
      /^server 0 leads, but sends server 2 nothing for \d+ ms .* has no reply\n.* other followers/,
    );
    expect(linesOfStall(full)).toContainEqual(
      expect.stringMatching(/^from for .* if \(!server.pacing\[peer\]!.isWaiting\)/),
    );
  }),

  check('a leader whose service the test has stopped is not said to apply nothing', ['R62'], (full) => {
    expect(full.failure.message).toMatch(/^server \d does not catch up/);
    expect(waitsOf(full).split('\n')).toEqual([
      'server 1 has not brought server 0 up to date since 1,735 ms: AppendEntries to server 0 got {term: 1, success: false, xLen: 3} (13,684 times)',
      'server 0 rejects AppendEntries {term: 1, leaderId: 1, prevLogIndex: 3, prevLogTerm: 1, entries: [… 7], leaderCommit: 10}',
      '  raft/append-entries.ts: if (args.prevLogIndex < log.lastIncludedIndex) return { term: server.currentTerm, success: false, xLen: args.prevLogIndex }; → yes',
      '  raft/append-entries.ts: if (args.term < server.currentTerm) return { term: server.currentTerm, success: false }; → no',
      '  raft/append-entries.ts: const { log } = server;',
    ]);
  }),

  check('a clerk that asks a server which is down shows its RPCs, and nothing of a healthy Raft', ['K21'], (full) => {
    expect(waitsOf(full).split('\n')).toEqual([
      'clerk 0 has been in append("k", "x 0 y") since 440 ms; in the last 3 s: PutAppend to server 2 failed: down (36 times)',
      '  rsm/server-group.ts: const reply = await callWithPatience<R>(this.servers[server]!, method, args);',
      "  kvraft/clerk.ts: append: (key, value) => write('append', key, value),",
      "  rsm/server-group.ts: if (reply !== undefined && reply.err !== 'ErrWrongLeader') { → no",
    ]);
  }),

  check('a request that is never answered shows the line at which it waits', ['K07'], (full) => {
    expect(waitsOf(full).split('\n')).toEqual([
      'clerk 0 has been in append("k", "x 0 y") since 440 ms: PutAppend to server 2 arrived, but got no reply',
      'server 2 has not replied to PutAppend {clientId: "9wctolut", seq: 2, op: "append", key: "k", value: "x 0 y"} since 441 ms, although it steps down at 2,468 ms',
      '  rsm/replicated-state-machine.ts: this.waiters.set(index, { command, term, resolve });',
      '  rsm/replicated-state-machine.ts: if (this.waiters.size >= 0) return;',
      '  rsm/replicated-state-machine.ts: return new Promise((resolve) => {',
    ]);
  }),

  check('a service that is too slow shows the sleep of a typical operation', ['K22'], (full) => {
    expect(linesOfStall(full)).toEqual([
      "waits const r = (await replica.submit(command)) ?? { err: 'ErrWrongLeader' }; await new Promise((f) => setTimeout(f, 40)); return r as never;",
      "from PutAppend: (write: Write) => (machine.hasApplied(write) ? { err: 'OK' } : execute(write)),",
    ]);
  }),

  check('a store without shards has a table, also if its statements were not recorded', ['K21'], (full) => {
    const table = tableOf(full);
    expect(table).toMatch(/^clerk 0’s append\("k", "x 0 y"\) of 440 ms, still waiting at [\d,]+ ms\n/);
    expect(table).toMatch(
      /^clerk 0: PutAppend to server 2 failed: down.*\nclerk 0: has not tried server 0, which leads\nfaults: server 2 is down/m,
    );
    expect(tableOf(explainRun({ ...full.explanation.run.record, code: undefined }, full.failure))).toBe(table);
  }),

  check('a controller that answers every query is not reported for its log', ['S19'], (full) => {
    const table = tableOf(full);
    expect(table).toMatch(/^clerk 0: Query to controller \d got configuration 5.*; it gives shard 5 to gid 102$/m);
    expect(table).toMatch(/^faults: none in force\nserver-102-\d: leads term \d.*; config 5; held has 0-4/m);
    expect(full.failure.actual).not.toContain('controller');
    expect(full.failure.statement).toContain(
      'when its shard’s group and the controller each have a connected majority',
    );
  }),

  check('of two groups that wait for each other, a server is credited only with its own RPCs', ['S10'], (full) => {
    const [, own, receivers] = /^server-(\d+)-\d: keeps waiting: InstallShard to (.*) got ErrNotReady/m.exec(
      tableOf(full),
    );
    expect(receivers).toMatch(/^server-/);
    expect(receivers).not.toContain(own);
  }),
];
