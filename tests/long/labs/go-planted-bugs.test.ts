import { cpSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { GO_BUGS } from '../../../reference/planted-bugs/go/index.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { type SourcePatch, writePatched } from '../../../src/runner/submission/source-patch.ts';
import { labs } from '../../cli/in-process.ts';
import { changedReference, resultIn } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';

testOnlyPorts();

describe.skipIf(!hasGo())('a bug planted in the Go reference is found, and called by its name', () => {
  const folder = join(mkdtempSync(join(tmpdir(), 'labs-go-')), 'reference');
  cpSync(packagePath('reference', 'go'), folder, { recursive: true });

  /** Runs a command in the reference's folder while a bug is planted there. */
  async function runWith(patches: readonly SourcePatch[], ...args: string[]): Promise<string> {
    const restore = writePatched(folder, patches);
    try {
      return (await labs(args, { cwd: folder })).stdout;
    } finally {
      restore();
    }
  }

  test.each(GO_BUGS.map((bug) => [`${bug.id} ${bug.name}`, bug] as const))(
    '%s',
    async (_name, { scenario, expected, patches }) => {
      const report = await runWith(patches, 'test', scenario, '--no-race', '--reporter', 'json');
      const { parts } = JSON.parse(report) as { parts: { tests: { failure: { property: string } | null }[] }[] };
      expect(expected).toContain(parts[0]?.tests[0]?.failure?.property);
    },
  );

  test('the course’s test of 2026 asks the clerk for the clerk of a group, and so does our version', async () => {
    const cwd = changedReference(
      { 'shardkv1/client.go': ['return group, ok', 'return group, ok && false'] },
      'since 2025',
    );
    const resultOf = (year: string) => resultIn(cwd, ['5A/static-one-shard-group', '--course', year]);
    expect((await resultOf('2026')).failure?.message).toContain('GetClerk(1) returns false');
    expect((await resultOf('2025')).status).toBe('passed');
  });

  test('a Submit that still blocks after Kill fails in 2025, whose tester waits for it', async () => {
    // Entries travel only with heartbeats, so the requests still wait when the servers are killed.
    const slowStart = ['\tfor peer := range rf.peers {\n\t\trf.replicate(peer)\n\t}\n\treturn', '\treturn'] as const;
    const withKill = (closes: string) =>
      changedReference({ 'raft1/raft.go': [...slowStart, '\tdefer close(rf.applyCh)\n', closes] }, 'since 2025');
    const resultOf = (cwd: string, year: string, ...more: string[]) =>
      resultIn(cwd, ['4A/restart-submit', '--course', year, ...more]);
    const blocks = withKill('');
    for (const host of ['vm', 'process']) {
      const { failure } = await resultOf(blocks, '2025', '--host', host);
      expect(failure?.message).toMatch(/^Submit did not return after Kill of server \d$/);
    }
    expect((await resultOf(blocks, '2026')).status).toBe('passed');
    const closesLate = 'for range 500 { time.Sleep(10 * time.Millisecond) }; close(rf.applyCh)';
    expect((await resultOf(withKill(`defer func() { go func() { ${closesLate} }() }()\n`), '2025')).status).toBe(
      'passed',
    );
  });

  test('labs explain reads the logs that Go programs save, and marks the mistake', async () => {
    const countsOldTerms = {
      file: 'src/raft/replication.go',
      find: ' && rf.log.term(n) == rf.currentTerm',
      replace: '',
    };
    const explanation = await runWith([countsOldTerms], 'explain', '2C/figure-8-commit@1v9');
    expect(explanation).toMatch(/^✗ .*applies index 2, an entry from term 1, as leader of term 3/m);
  });

  test('labs explain quotes the same statements from every folder of the handout', async () => {
    const never = {
      file: 'src/raft/replication.go',
      find: 'term(n) == rf.currentTerm',
      replace: 'term(n) > rf.currentTerm',
    };
    const quotes = [];
    for (const place of ['src', 'src/raft', 'src/kvraft']) {
      const explanation = await runWith([never], 'explain', '2B/basic-agree@1v9', '--submission', place);
      quotes.push(explanation.match(/^[ \d]+│.*/gm));
    }
    expect(quotes[0].join()).toMatch(/term\(n\) > rf.currentTerm.* → no.*with n = 1/);
    expect(quotes.slice(1)).toEqual([quotes[0], quotes[0]]);
  });
});
