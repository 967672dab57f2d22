import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { changedReference, resultIn } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';

testOnlyPorts();

/** The failure of a test after a change of one of the reference's files, with the code at each of its places. */
async function failureOf(id: string, file: string, find: string, replace: string, ...options: string[]) {
  const src = changedReference({ [file]: [find, replace] });
  const { failure, findings } = await resultIn(src, [id, ...options]);
  if (failure === null) throw new Error(`${id} did not fail`);
  const places = [...failure.stack.join('\n').matchAll(/\((\S+\.go):(\d+)\)/g)];
  const code = places.map(([, path = '', line]) => readFileSync(join(src, path), 'utf8').split('\n')[Number(line) - 1]);
  return { ...failure, findings, code: code.join('\n') };
}

const ELECTION = ['2A/initial-election', 'raft/election.go'] as const;
const LOG = ['2B/basic-agree', 'raft/raft.go'] as const;
const ASK = 'if !rf.peers[peer].Call("Raft.RequestVote", args, reply) {';

/** The cause that a failure must name, a test, a file, a change of it, and a piece of the line that must be shown. */
const MISTAKES = [
  [
    'a lock is held during an RPC',
    '2A/re-election',
    'raft/election.go',
    ASK,
    'rf.mu.Lock()\nok := rf.peers[peer].Call("Raft.RequestVote", args, reply)\nrf.mu.Unlock()\nif !ok {',
    '.Call(',
  ],
  [
    'a lock is held while a goroutine waits for a channel',
    '2D/snapshot-basic',
    'raft/raft.go',
    'rf.mu.Unlock()\n\t\trf.applyCh <- msg\n\t\trf.mu.Lock()',
    'rf.applyCh <- msg',
    'rf.applyCh <- msg',
  ],
  ['a busy loop never yields', ...ELECTION, '\tvotes := 1\n', '\tvotes := 1\nfor votes < 2 {\n}\n', 'for votes < 2'],
  ['a loop does not end', ...ELECTION, '\tvotes := 1\n', '\tvotes := 1\nfor i := 1; i > 0; i++ {\n}\n', 'for i := 1'],
  ['the server’s constructor, such as Make, does not return', ...LOG, 'go rf.ticker()', 'rf.ticker()', 'rf.ticker()'],
  ['on a nil channel', ...LOG, '\t\tapplyCh:    applyCh,\n', '', 'rf.applyCh <- msg'],
  [
    'an Unlock in a function that also has `defer',
    ...ELECTION,
    'reply.VoteGranted = true\n}',
    'rf.mu.Unlock() }',
    'rf.mu.Unlock()',
  ],
  ['pass &reply', ...ELECTION, 'args, reply) {', 'args, *reply) {', '.Call('],
  ['has no RPC method RequestVotes', ...ELECTION, '"Raft.RequestVote"', '"Raft.RequestVotes"', '.Call('],
  ['labgob.Register', ...LOG, 'Command: command}', 'Command: Entry{Command: command}}', 'rf.persist()'],
  [
    'a map is nil until you make it',
    '3A/basic',
    'kvraft/store.go',
    ', LastWrite: map[int64]int{}',
    '',
    's.LastWrite[op.ClientId] =',
  ],
] as const;

test.skipIf(!hasGo()).each(MISTAKES)(
  'a failure says “%s”, and shows the line',
  async (cause, id, file, find, replace, line) => {
    const { message, actual, hint, code } = await failureOf(id, file, find, replace);
    expect([message, actual, hint].join('\n')).toContain(cause);
    expect(code).toContain(line);
  },
);

describe.skipIf(!hasGo())('a program in Go that cannot go on', () => {
  test.each([['vm'], ['process']])(
    'with a lock that is taken twice is told who has it since which line, and who waits (host %s)',
    async (host) => {
      const start = 'func (rf *Raft) startElection() {\n';
      const change = `${start}\trf.GetState()\n`;
      const options = ['--host', host];
      const { message, stack, hint } = await failureOf(
        '2A/initial-election',
        'raft/election.go',
        start,
        change,
        ...options,
      );
      expect(message).toBe('server 0 is stuck: a goroutine locks a mutex that it already holds');
      expect(stack.map((line) => line.replace(/goroutine \d+/, 'goroutine').replace(/:\d+\)/, ')'))).toEqual([
        'goroutine took the lock',
        'at raft.(*Raft).ticker (raft/election.go)',
        'goroutine waits for it',
        'at raft.(*Raft).GetState (raft/raft.go)',
        'at raft.(*Raft).startElection (raft/election.go)',
        'at raft.(*Raft).ticker (raft/election.go)',
      ]);
      expect(hint).toContain('not reentrant');
    },
  );

  test('with a lock that nobody releases is told where it was taken', async () => {
    const { message, stack } = await failureOf(
      '2A/initial-election',
      'raft/election.go',
      '\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n',
      '\trf.mu.Lock()\n',
    );
    expect(message).toMatch(/^server \d is stuck: \w+ returns with a lock held$/);
    expect(stack[2]).toMatch(/took the lock$/);
    expect(stack[3]).toMatch(/^at raft\.\(\*Raft\)\.\w+ \(raft\/election\.go:\d+\)$/);
  });

  test('because an ApplyMsg has no flag set is told so', async () => {
    const { actual, hint } = await failureOf(...LOG, 'CommandValid: true, ', '');
    expect(actual).toContain('an ApplyMsg with a command was ignored: neither CommandValid nor SnapshotValid is true');
    expect(hint).toContain('CommandValid: true');
  });

  test('because an index is out of range in an accessor is shown the caller first', async () => {
    const { code } = await failureOf(...LOG, 'rf.log.at(rf.lastApplied)', 'rf.log.at(rf.lastApplied+1)');
    expect(code.split('\n')[0]).toContain('rf.log.at(rf.lastApplied+1)');
  });

  test('because its workers exit is told the exit code and the last words first', async () => {
    const loop = 'for reduce, part := range parts {\n';
    const skip = `${loop}if len(part) == 0 { continue }\n`;
    const { message, code } = await failureOf('1/map-parallelism', 'mr/worker.go', loop, skip);
    expect(message).toMatch(/^worker \d+ ended at [\d.]+ s with exit code 1: mr: open .*no such file/i);
    expect(code).toContain('log.Fatalf');
  });

  test('while the test holds up its map function is not blamed for the lock around that function', async () => {
    // No slot asks for a second task, so that the run fails with any seed.
    const twoSlots = `var one sync.Mutex
	guarded := func(name, text string) []KeyValue { defer time.Sleep(time.Hour); one.Lock(); defer one.Unlock(); return mapf(name, text) }
	over := make(chan bool)
	for slot := 0; slot < 2; slot++ {
		go func(pause time.Duration) { time.Sleep(pause); work(guarded, reducef); over <- true }(time.Duration(slot) * time.Second)
	}
	<-over
}

func work(mapf func(string, string) []KeyValue, reducef func(string, []string) string) {
	task := Task{}`;
    const src = changedReference({ 'mr/worker.go': ['"sort"', '"sort"\n"sync"\n"time"', 'task := Task{}', twoSlots] });
    const { failure } = await resultIn(src, ['1/straggler', '--strict']);
    expect(failure?.actual).toMatch(/the test’s map function keeps worker \d busy/);
    expect(`${failure?.message} ${failure?.hint}`).not.toContain('lock');
  });

  test('because a field of a message is written in lower case is told that its value was lost', async () => {
    const { code, findings } = await failureOf(...ELECTION, 'VoteGranted', 'voteGranted');
    const { message, hint } = findings.find(({ reason }) => reason === 'unsent field');
    expect(message).toBe('an RPC has lost the value of the field voteGranted of raft.RequestVoteReply');
    // The call follows the field, because labgob panics there.
    expect(code.split('\n').map((line) => line.trim())).toEqual([
      'voteGranted bool',
      ASK,
      'go rf.requestVote(peer, args, &votes)',
    ]);
    expect(hint).toContain('capitalize the field voteGranted of the struct raft.RequestVoteReply');
  });

  test('because a worker calls on a connection that it has closed fails, as with net/rpc', async () => {
    expect((await failureOf('1/wc', 'mr/rpc.go', 'defer client.Close()', 'client.Close()')).property).toBe(
      'job completion',
    );
  });

  test('because net/rpc does not register the coordinator is told why', async () => {
    const { actual, hint, code } = await failureOf(
      '1/wc',
      'mr/rpc.go',
      'type Task struct',
      'type Task = task\n\ntype task struct',
    );
    expect(actual).toContain('rpc.Register: type Coordinator has no exported methods of suitable type');
    expect(code).toBe('type Coordinator struct {');
    expect(hint).toContain('func (c *Coordinator) Name(args *Args, reply *Reply) error');
  });
});

test.skipIf(!hasGo())(
  'a deposed leader that still sends is accused, and not the follower that it has misled',
  async () => {
    const { message, hint } = await failureOf(
      '2B/rejoin',
      'raft/replication.go',
      'if !rf.isStillLeader(args.Term, reply.Term) {',
      'if reply.Term > rf.currentTerm {\nrf.becomeFollower(reply.Term)',
    );
    expect(message).toContain('failed to reach agreement');
    expect(hint).toMatch(/sends AppendEntries with term \d+, although it was not elected/);
  },
);
