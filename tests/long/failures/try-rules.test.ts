import { expect, test } from 'vitest';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { buggyReference, votesTwice } from '../../scenario/search/buggy.ts';
import { expectNobodyAccused, tryRules } from './try-rules.ts';

test.skipIf(!hasGo())(
  'a stale AppendEntries is not blamed for what another goroutine appends in its step',
  async () => {
    const refusal = 'if !isLeader {\n\t\treturn\n\t}\n\tif !rf.log.matches(args.PrevLogIndex';
    const starts = refusal.replace('return', 'go rf.Start(7)\nreturn');
    await expectNobodyAccused([changedReference({ 'raft/replication.go': [refusal, starts] }), '2B/rejoin']);
  },
);

test('a leader is not said to lack votes if the requests for them cannot be read', async () => {
  const traced = {
    file: 'raft/candidate.ts',
    from: "'RequestVote', election.args",
    to: "'RequestVote', { ...election.args, trace: 'x'.repeat(election.args.term) }",
  };
  await expectNobodyAccused([buggyReference(traced), '2A/re-election']);
});

test('a broken rule is found in a run that passes', async () => {
  const { stdout, status } = await tryRules(buggyReference(votesTwice), '2A/re-election');
  expect(stdout).toMatch(/^2A\S+: raft.one-vote-per-term: server \d also votes for/m);
  expect(status).toBe(1);
});

test.each([[[]], [['no-such-folder']]])('the command asks for a folder if it gets %j', async (args) => {
  const stderr = expect.stringContaining('expected the folder of a solution');
  expect(await tryRules(...args)).toMatchObject({ status: 2, stderr });
});
