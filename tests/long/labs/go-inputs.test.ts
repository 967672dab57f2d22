import { describe, expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { reportedRuns } from '../../cli/labs.ts';
import { type Changes, changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';

async function statusOf(token: string, year: string, changes: Changes) {
  const args = ['replay', token, '--course', year, '--no-race', '--reporter', 'json'];
  return reportedRuns(await labs(args, { cwd: changedReference(changes) }))[0]?.status;
}

/** A get of this key reads nothing, and only asks whether the server leads. */
const reserving = (key: string): Changes => ({
  'kvraft/server.go': [
    'reply *rsm.Reply) { *reply = kv.replica.Submit(*args) }',
    `reply *rsm.Reply) {
	if _, leads := kv.rf.GetState(); leads && args.Key == "${key}" {
		*reply = rsm.Reply{Err: rsm.OK, Value: ""}
		return
	}
	*reply = kv.replica.Submit(*args)
}`,
  ],
});

/** The receiver of a snapshot decodes it as the course's tester does, and ignores it if that fails. */
const decoding = (decodes: string): Changes => ({
  'raft/snapshot.go': [
    ...['package raft\n', 'package raft\n\nimport (\n"bytes"\n"encoding/gob"\n)\n'],
    'if !isLeader || args.LastIncludedIndex <= rf.commitIndex {',
    `d, first := gob.NewDecoder(bytes.NewReader(args.Data)), 0
	if d.Decode(&first) != nil {
		return
	}
	${decodes}
	if !isLeader || args.LastIncludedIndex <= rf.commitIndex {`,
  ] as [string, string, ...string[]],
});
const WHOLE_LOG = `var log []interface{}
	if d.Decode(&log) != nil || first != args.LastIncludedIndex || log[0] != nil || log[first].(int) < 0 {
		return
	}`;

describe.skipIf(!hasGo())('code in Go', () => {
  test.each([
    ['', '3A/odd-texts@1', 'passed'],
    ['', '3A/swarm@1', 'passed'],
    // Seed 1 gives this key the empty value.
    ['user:42:name', '3A/odd-texts@2', 'failed'],
    ['user:42:name', '3A/swarm@1', 'passed'],
  ])('that reserves the key "%s": %s has %s', async (key, token, status) => {
    expect(await statusOf(token, '2022', reserving(key))).toBe(status);
  });

  test.each([
    ['2022', '2D/snapshot-install@1', 'passed', WHOLE_LOG],
    ['2021', '2D/snapshot-install-crash@1', 'passed', ''],
  ])('that decodes the snapshots of %s: %s has %s', async (year, token, status, decodes) => {
    expect(await statusOf(token, year, decoding(decodes))).toBe(status);
  });
});
