import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { labs } from '../../cli/labs.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';

const VOTE = 'rf.votedFor = args.';
const beforeVote = (statement: string) => changedReference({ 'raft/election.go': [VOTE, `${statement}; ${VOTE}`] });
const handoutFor = (name: string) => (name.startsWith('Test') ? ['--handout', '.'] : []);

describe.skipIf(!hasGo())('the log in Go', () => {
  test.each(['2A/re-election@1', 'TestMajorityGoesOnWithoutItsLeader'])(
    'of %s has servers and faults, and no date',
    async (token) => {
      const cwd = beforeVote('say("votes")');
      writeFileSync(join(cwd, 'raft', 'say.go'), 'package raft\nimport "log"\nfunc say(s string) { log.Print(s) }\n');
      const { stdout, stderr } = await labs(['replay', token, '-v', ...handoutFor(token)], { cwd });
      expect(stdout, stderr).toMatch(/^ +[\d.]+ ms {2}server \d {2}votes$/m);
      expect(stdout).toMatch(/^! +[\d.]+ ms {2}tester +(disconnect|cut off from a majority:) server \d/m);
    },
  );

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
});
