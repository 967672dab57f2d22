import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { withoutNotes } from '../../cli/labs.ts';
import { buggyReference, votesTwice } from '../../scenario/search/buggy.ts';

const cwd = buggyReference(votesTwice);

async function ask(...options: string[]): Promise<string> {
  const command = ['explain', '2A/many-elections@1', '--submission', '.', '--course', '2022'];
  const { stdout, stderr } = await labs([...command, ...options], { cwd });
  return stdout + withoutNotes(stderr);
}

test('--at with --all shows the statements of an event, and the variables after it', async () => {
  const [head, statements = '', variables = ''] = (await ask('--at', '65', '--all')).split('\n\n');
  const beginning = (text: string, lines: number) => text.split('\n', lines).join('\n');
  expect([head, beginning(statements, 19), beginning(variables, 4)].join('\n\n')).toMatchInlineSnapshot(`
    "event 65, 940.6 ms: server 6 votes for server 4
      request    RequestVote {term: 2, candidateId: 4, lastLogIndex: 0, lastLogTerm: 0}
      reply      {term: 2, voteGranted: true}
      caused by  event 63, 939.4 ms: server 4 starts an election for term 2

      raft.ts RequestVote
        24  RequestVote: (args: RequestVoteArgs) => onRequestVote(server, args),
      raft/request-vote.ts onRequestVote
        18  if (args.term > server.currentTerm) becomeFollower(server, args.term); → no
        19  const voteGranted =
      raft/request-vote.ts isUpToDate
        32  if (lastLogTerm !== server.log.lastTerm) return lastLogTerm > server.log.lastTerm; → no
        33  return lastLogIndex >= server.log.lastIndex;
      raft/request-vote.ts onRequestVote
        21  if (voteGranted) grantVote(server, args.candidateId); → yes
      raft/request-vote.ts grantVote
        38  if (server.votedFor !== candidateId) { → yes
        39  server.votedFor = candidateId;
              server.votedFor 3 → 4
        40  server.persist();
      raft/server.ts persist
        65  this.persister.saveState(this.encodeState());
      raft/server.ts encodeState
        74  const { currentTerm, votedFor } = this;

    server 6 afterwards (* changed)
      server.currentTerm                2
    * server.votedFor                   4
      server.log.lastIncludedIndex      0"
  `);
});

test('--var lists the changes of a variable, and with --at names its last writer and the message behind that', async () => {
  expect((await ask('--var', 'votedFor')).split('\n').slice(-4).join('\n')).toMatchInlineSnapshot(`
    "939.4 ms #63  server 4  votedFor 2 → 4 [raft/roles.ts:33]
    940.4 ms #64  server 2  votedFor 2 → 4 [raft/request-vote.ts:39]
    940.6 ms #65  server 6  votedFor 3 → 4 [raft/request-vote.ts:39]
    "
  `);
  expect(await ask('--var', 'server.currentTerm', '--at', '65')).toMatchInlineSnapshot(`
    "server 6: server.currentTerm after event 65 is 2
      written in event 46, 843.3 ms: server 6 votes for server 3
      by         raft/roles.ts:23: server.currentTerm = term;
      request    RequestVote {term: 2, candidateId: 3, lastLogIndex: 0, lastLogTerm: 0}
      reply      {term: 2, voteGranted: true}
      caused by  event 45, 842.1 ms: server 3 starts an election for term 2
    "
  `);
});

test('--line lists the events that ran a line, with the way of its condition', async () => {
  expect((await ask('--line', 'request-vote.ts:21')).split('\n').slice(0, 6).join('\n')).toMatchInlineSnapshot(`
    "raft/request-vote.ts:21, \`if (voteGranted) grantVote(server, args.candidateId);\`: 11 events
      419 ms #9   server 0  yes: votes for server 2
    419.7 ms #10  server 5  yes: votes for server 2
    419.7 ms #11  server 1  yes: votes for server 2
    419.7 ms #12  server 3  yes: votes for server 2
    419.8 ms #13  server 4  yes: votes for server 2"
  `);
});

test('--at fits a screen, and keeps the changes under their lines', async () => {
  const answer = await ask('--at', '940.6ms', '--server', '6');
  expect(answer).toMatch(/request-vote.ts:39 +server.votedFor = candidateId;\n +server.votedFor 3 → 4/);
  expect(answer.split('\n').length).toBeLessThan(24);
});

test('--rpc lists calls for people and as JSON, and an empty answer says what was searched', async () => {
  const question = ['--rpc', 'RequestVote term:2', '--server', '6', '--from', '900'];
  expect(await ask(...question)).toMatchInlineSnapshot(`
    "RPCs and operations with 'RequestVote term:2': 1 call with --server 6 from 900 ms
    939.4 ms #63  server 4  → server 6 RequestVote {term: 2, candidateId: 4, lastLogIndex: 0, lastLogTerm: 0}; #65 replies {term: 2, voteGranted: true}; the reply has not arrived
    "
  `);
  expect(JSON.parse(await ask(...question, '--json'))).toMatchObject({
    isPartial: false,
    rows: [
      { kind: 'rpc', event: 63, node: 'server 4', to: 'server 6', args: { term: 2 }, reply: { voteGranted: true } },
    ],
  });
  expect((await ask('--rpc', 'Snapshot')) + (await ask('--rpc', 'term:2', '--to', '5'))).toMatchInlineSnapshot(`
    "RPCs and operations with 'Snapshot': no calls
    Searched the names, arguments and replies of: RequestVote, AppendEntries, the clients’ operations.
    RPCs and operations with 'term:2': no calls up to 5 ms
    Without these filters, the list has 18 calls. It ends with #63, at 939.4 ms on server 4.
    "
  `);
});

test('a wrong question is told what there is', async () => {
  const questions = [
    ['--at', 'x'],
    ['--at', '9999'],
    ['--var', 'votedFro'],
    ['--line', 'raft.ts'],
    ['--line', 'raft.ts:1'],
    ['--rpc', '--server', 'sever 1'],
    ['--rpc', '--at', '65'],
    ['--json'],
    ['--coverprofile', 'c.out'],
  ];
  const answers: string[] = [];
  for (const question of questions) answers.push((await ask(...question)).replace(/ known: .*/, '').trim());
  expect(answers).toMatchInlineSnapshot(`
    [
      "error: --at expects the number of an event, a time such as 1.2s, or end, but got 'x'
    hint:  --var, --line and --rpc list events with their numbers",
      "error: this run has no server event 9999
    hint:  the nearest event is 65, and the last one 65",
      "error: no server of this run has a variable 'votedFro'
    hint:  did you mean 'votedFor'?",
      "error: --line expects FILE:LINE, but got 'raft.ts'
    hint:  write it as in --line raft.ts:120",
      "error: no statement with code of its own begins at raft.ts:1
    hint:  the nearest one is on line 20",
      "error: the record has no server or group 'sever 1'
    hint:  did you mean 'server 1'?",
      "error: --rpc cannot be combined with --var, --line, --at or --print
    hint:  use one of these options at a time",
      "error: --json prints only lists
    hint:  use it with --var, --line or --rpc, and without --at, --html or -v",
      "error: --coverprofile is Go's format, but this code is in TypeScript
    hint:  use --lcov FILE",
    ]
  `);
});

test('--coverage tells the lines that no test reaches in the terminal, as lcov and as a page', async () => {
  const options = ['--submission', '.', '--lcov', 'c.lcov', '--html', 'c.html', '--jobs', '1'];
  const { stdout } = await labs(['explain', '2A/initial-election', ...options], { cwd });
  expect(stdout).toMatch(/^raft\/install-snapshot.ts: (\d+) of \1 lines never ran$/m);
  expect(stdout).toMatch(/^2A\/initial-election: 1 test reaches \d+ of \d+ lines$/m);
  const lineOf = (text: string) =>
    readFileSync(join(cwd, 'raft.ts'), 'utf8')
      .split('\n')
      .findIndex((line) => line.includes(text)) + 1;
  const record = readFileSync(join(cwd, 'c.lcov'), 'utf8')
    .split('SF:')
    .find((text) => /^.*[/\\]raft\.ts\n/.test(text));
  expect(record).toContain(`DA:${lineOf('return { term: server.currentTerm')},1\n`);
  expect(record).toContain(`DA:${lineOf('log.discardThrough')},0\n`);
  expect(readFileSync(join(cwd, 'c.html'), 'utf8')).toContain('<li class="unreached">  log.discardThrough(');
});
