import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { RAFT_STYLES } from '../../../reference/styles/bugs/style-bug.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { IS_GATE } from '../../gate.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { inStyle } from '../../go/in-style.ts';
import { buggyReference, votesTwice } from '../../scenario/search/buggy.ts';

function tryRules(...args: string[]) {
  return spawnSync(process.execPath, ['scripts/try-rules.mjs', ...args], { cwd: packagePath(), encoding: 'utf8' });
}

const NOBODY_ACCUSED = /^([1-9]\d*) of \1 runs pass; 0 of them are accused or stopped\n$/;

function expectNobodyAccused(...args: string[]): void {
  const { stdout, stderr } = tryRules(...args);
  expect(stdout, stderr).toMatch(NOBODY_ACCUSED);
}

// The gate's tests have an election after a fault, and heartbeats that announce commits.
test.each(
  IS_GATE
    ? [['2022', '2B/leader-again 4A/move 1/wc']]
    : [
        ['2022', '1 2 3 4'],
        ['2026', '2 4 5'],
      ],
)('no rule accuses the reference in TypeScript (%s: %s)', (year, names) =>
  expectNobodyAccused('reference/labs', ...names.split(' '), '--course', year),
);

describe.skipIf(!hasGo())('in Go', () => {
  test('no rule accuses the reference', () => {
    expectNobodyAccused(changedReference({}), ...(IS_GATE ? ['2B/rejoin'] : ['1', '2', '3', '4']));
  });

  test.each(RAFT_STYLES)('no rule accuses the style %s', (style) => {
    expectNobodyAccused(inStyle(style), ...(IS_GATE ? ['3D/snapshot-basic'] : ['1', '2', '3', '4', '5']));
  });

  if (!IS_GATE) {
    test('a stale AppendEntries is not blamed for what another goroutine appends in its step', () => {
      const refusal = 'if !isLeader {\n\t\treturn\n\t}\n\tif !rf.log.matches(args.PrevLogIndex';
      const starts = refusal.replace('return', 'go rf.Start(7)\nreturn');
      expectNobodyAccused(changedReference({ 'raft/replication.go': [refusal, starts] }), '2B/rejoin');
    });
  }
});

test('a leader is not said to lack votes if the requests for them cannot be read', () => {
  const traced = {
    file: 'raft/candidate.ts',
    from: "'RequestVote', election.args",
    to: "'RequestVote', { ...election.args, trace: 'x'.repeat(election.args.term) }",
  };
  expectNobodyAccused(buggyReference(traced), '2A/re-election');
});

test('a broken rule is found in a run that passes', () => {
  const { stdout, status } = tryRules(buggyReference(votesTwice), '2A/re-election');
  expect(stdout).toMatch(/^2A\S+: one-vote: server \d also votes for/m);
  expect(status).toBe(1);
});

test.each([[[]], [['no-such-folder']]])('the command asks for a folder if it gets %j', (args) => {
  const stderr = expect.stringContaining('expected the folder of a solution');
  expect(tryRules(...args)).toMatchObject({ status: 2, stderr });
});
