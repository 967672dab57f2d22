import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { labs } from '../../cli/labs.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';

testOnlyPorts();

test.skipIf(!hasGo())(
  'an error of Go’s compiler is annotated at its place, from the root of the repository',
  async () => {
    const src = changedReference({ 'raft/größe.go': 'package raft\n\nfunc f() int { return "one" }\n' });
    const args = ['ci', '2A/initial-election', '--seeds', '1', '--reporter', 'github'];
    const { stdout } = await labs(args, { cwd: join(src, 'raft'), env: { GITHUB_WORKSPACE: dirname(src) } });
    expect(stdout).toMatch(/^::error file=src\/raft\/größe.go,line=3,col=23,/);
  },
);
