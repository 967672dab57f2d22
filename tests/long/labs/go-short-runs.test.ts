import { describe, expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { reportedRuns } from '../../cli/labs.ts';
import { type Changes, changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';

async function runOf(token: string, changes: Changes) {
  const cwd = changedReference(changes, 'since 2025');
  const args = ['replay', token, '--course', '2026', '--no-race', '--reporter', 'json'];
  const [run] = reportedRuns(await labs(args, { cwd }));
  return run;
}

describe.skipIf(!hasGo())('in the short runs of Go', () => {
  test('a service that notices a lost leadership only at the next entry gets a warning', async () => {
    const { status, findings } = await runOf('4A/swarm@2', {
      'kvraft1/rsm/rsm.go': [
        ...['\tid     int64\n', 'id int64\nterm int\n'],
        ...['request{op.Id, make', 'request{op.Id, term, make'],
        ...['now != term || !isLeader {', 'false && (now != term || !isLeader) {'],
        '\t\t\tif rsm.maxRaftState >= 0',
        `now, _ := rsm.rf.GetState()
			for index, waiting := range rsm.waiting {
				if waiting.term != now {
					rsm.settle(index, 0, result{err: rpc.ErrWrongLeader})
				}
			}
			if rsm.maxRaftState >= 0`,
      ],
    });
    expect(status).toBe('passed');
    expect(findings).toMatchObject([{ reason: 'advice', actual: expect.stringMatching(/called submit.* no answer/) }]);
  });

  test('a sharded store passes although its followers answer ErrWrongGroup, and its clerk then asks no other server', async () => {
    const refusing = (handler: string) => [
      handler,
      `${handler}\nif !kv.shardOf(args.Key).IsServed {\nreply.Err = rpc.ErrWrongGroup\nreturn\n}`,
    ];
    const { failure } = await runOf('5A/late-steps@1', {
      'shardkv1/shardgrp/server.go': [...refusing('reply *rpc.GetReply) {'), ...refusing('reply *rpc.PutReply) {')],
    });
    expect(failure).toBeNull();
  });
});
