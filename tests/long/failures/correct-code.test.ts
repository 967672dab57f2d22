import { execFile } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { RAFT_STYLES } from '../../../reference/styles/bugs/style-bug.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { IS_GATE } from '../../gate.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { inStyle } from '../../go/in-style.ts';
import { buggyReference, votesTwice } from '../../scenario/search/buggy.ts';

function tryRules(...args: string[]) {
  return new Promise((resolve) =>
    execFile(process.execPath, ['scripts/try-rules.mjs', ...args], { cwd: packagePath() }, (error, stdout, stderr) =>
      resolve({ status: error === null ? 0 : error.code, stdout, stderr }),
    ),
  );
}

const NOBODY_ACCUSED = /^([1-9]\d*) of (\d+) runs pass; 0 of them are accused or stopped\n$/;

/** Every run must pass, except one run of each test in `tooSlow`, which must fail for its speed. */
async function expectNobodyAccused(args: string[], tooSlow: string[] = []) {
  const { stdout, stderr } = await tryRules(...args);
  expect(stdout, stdout + stderr).toMatch(NOBODY_ACCUSED);
  const [, passing, all] = NOBODY_ACCUSED.exec(stdout);
  expect(stderr.match(/^[^@\s]+(?=@\S+ does not pass: .* take too long)/gm) ?? []).toEqual(tooSlow);
  expect(all - passing, stderr).toBe(tooSlow.length);
}

/** A Raft that sends entries only with its heartbeats is too slow for the speed tests of the services. */
const TOO_SLOW = { heartbeats: ['4B/speed', '4C/speed', '5A/progress-join'] };

// The gate's tests have an election after a fault, and heartbeats that announce commits.
test.each(
  IS_GATE
    ? [['2022', '2B/leader-again 4A/move 1/wc']]
    : [
        ['2022', '1 2 3 4'],
        ['2026', '2 4 5'],
      ],
)('no rule accuses the reference in TypeScript (%s: %s)', (year, names) =>
  expectNobodyAccused(['reference/labs', ...names.split(' '), '--course', year]),
);

describe.skipIf(!hasGo())('in Go', () => {
  test('no rule accuses the reference', async () => {
    await expectNobodyAccused([changedReference({}), ...(IS_GATE ? ['2B/rejoin'] : ['1', '2', '3', '4'])]);
  });

  test.each(RAFT_STYLES)('no rule accuses the style %s', async (style) => {
    if (IS_GATE) await expectNobodyAccused([inStyle(style), '3D/snapshot-basic']);
    else await expectNobodyAccused([inStyle(style), '1', '2', '3', '4', '5'], TOO_SLOW[style]);
  });

  if (!IS_GATE) {
    test('a stale AppendEntries is not blamed for what another goroutine appends in its step', async () => {
      const refusal = 'if !isLeader {\n\t\treturn\n\t}\n\tif !rf.log.matches(args.PrevLogIndex';
      const starts = refusal.replace('return', 'go rf.Start(7)\nreturn');
      await expectNobodyAccused([changedReference({ 'raft/replication.go': [refusal, starts] }), '2B/rejoin']);
    });
  }
});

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
  expect(stdout).toMatch(/^2A\S+: one-vote: server \d also votes for/m);
  expect(status).toBe(1);
});

test.each([[[]], [['no-such-folder']]])('the command asks for a folder if it gets %j', async (args) => {
  const stderr = expect.stringContaining('expected the folder of a solution');
  expect(await tryRules(...args)).toMatchObject({ status: 2, stderr });
});
