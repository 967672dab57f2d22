import { describe, expect, test } from 'vitest';
import { type Changes, changedReference, resultIn } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';

testOnlyPorts();

async function failureOf(id: string, changes: Changes): Promise<string> {
  const { failure } = await resultIn(changedReference(changes), [id, '--jobs', '1']);
  return [failure?.message, failure?.actual, ...(failure?.stack ?? []), failure?.hint].join('\n');
}

describe.skipIf(!hasGo())('a changed signature is told with its line', () => {
  test('of a function that the tester calls through reflection', async () => {
    const changes: Changes = { 'mr/coordinator.go': ['Done() bool', 'Done(verbose bool) bool'] };
    expect(await failureOf('1/wc', changes)).toMatchInlineSnapshot(`
      "Coordinator.Done has another signature than in the handout
      func (c *Coordinator) Done(verbose bool) bool
      at the declaration of Coordinator.Done (mr/coordinator.go:54)
      the tester calls the functions of the handout: change the signature back, and put your own into another function"
    `);
  });

  test('of a handler', async () => {
    const changes: Changes = {
      'raft/replication.go': ['func (rf *Raft) AppendEntries(', 'func (rf *Raft) handle('],
      'raft/handler.go': `package raft

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) error {
	rf.handle(args, reply)
	return nil
}`,
    };
    expect(await failureOf('2A/initial-election', changes)).toMatchInlineSnapshot(`
      "Raft.AppendEntries is called by RPC, but does not have the signature of a handler
      func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) error
      at the declaration of Raft.AppendEntries (raft/handler.go:3)
      at the call of Raft.AppendEntries (raft/replication.go:92)
      labrpc calls only methods with a capital letter, two parameters, the second one a pointer, and no result: put an error into the reply"
    `);
  });

  test('of a handler of net/rpc', async () => {
    const changes: Changes = {
      'mr/coordinator.go': ['Coordinator) NextTask(', 'Coordinator) Other('],
      'mr/handler.go': 'package mr\n\nfunc (c *Coordinator) NextTask(done Task, next *Task) { c.Other(done, next) }',
    };
    expect(await failureOf('1/wc', changes)).toMatchInlineSnapshot(`
        "the MapReduce job did not finish within the time limit
        8 files were not mapped; '../pg-a_winter_in_the_observatory.txt' was never passed to the map function; no worker was running any more
        Coordinator.NextTask is called by RPC, but does not have the signature of a handler: expected func (*Coordinator) NextTask(args *Args, reply *Reply) error, found func (c *Coordinator) NextTask(done Task, next *Task)
        at the declaration of Coordinator.NextTask (mr/handler.go:3)
        A possible cause is the signature of Coordinator.NextTask: net/rpc calls only methods with a capital letter, two parameters, the second one a pointer, and the result error
        at 1,001.7 ms, worker 1 calls Coordinator.NextTask, and gets the error "rpc: can't find method Coordinator.NextTask"
        an RPC is named after the registered type and its exported method, such as Coordinator.GetTask, which takes the arguments and a pointer to the reply, and returns an error"
      `);
  });

  test('of a function that the tester is compiled with', async () => {
    const changes: Changes = {
      'kvraft/client.go': ['Get(key string) string', 'Get(key string) interface{}'],
    };
    await expect(failureOf('3A/basic', changes)).rejects.toThrow(
      /expected {2}func \(ck \*Clerk\) Get\(key string\) string\n.*found {5}.* interface\{\}\n.*at {8}kvraft\/client\.go:\d+/,
    );
  });
});
