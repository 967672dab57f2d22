import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { folderWith, labs } from '../../cli/labs.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';

testOnlyPorts();

const VOTE = 'rf.votedFor = args.';
const beforeVote = (statement: string) => changedReference({ 'raft/election.go': [VOTE, `${statement}; ${VOTE}`] });
const handoutFor = (name: string) => (name.startsWith('Test') ? ['--handout', '.'] : []);

describe.skipIf(!hasGo())('the log in Go', () => {
  test.each(['2A/re-election@1', 'TestMajorityGoesOnWithoutItsLeader'])('of %s has no dates', async (token) => {
    const cwd = beforeVote('say("votes")');
    writeFileSync(join(cwd, 'raft', 'say.go'), 'package raft\nimport "log"\nfunc say(s string) { log.Print(s) }\n');
    const { stdout, stderr } = await labs(['replay', token, '-v', ...handoutFor(token)], { cwd });
    expect(stdout, stderr).toMatch(/^ +[\d.]+ ms {2}(server \d {2})?votes$/m);
  });

  test.each(['2A/initial-election', 'TestMajorityGoesOnWithoutItsLeader'])(
    'of %s takes no panic for a print',
    async (name) => {
      const { stdout } = await labs(['test', name, '--seeds', '1', ...handoutFor(name)], {
        cwd: beforeVote('_ = rf.peers[9]'),
      });
      expect(stdout).toContain('index out of range');
      expect(stdout).not.toContain('printed something');
    },
  );

  test('of a handout’s own test has servers, faults and the mistake', async () => {
    const cwd = folderWith({});
    cpSync(packagePath('tests', 'go', 'council'), cwd, { recursive: true });
    const { stdout, stderr } = await labs(['replay', 'TestBacksAnybody', '--handout', '.', '-v'], { cwd });
    expect(stdout, stderr).toMatch(/server \d {2}I chair era.*\n! .*tester +cut off.*\n✗ .*server \d {2}votes for/s);
  });
});
