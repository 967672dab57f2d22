import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { folderWith, labs, stable } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';

const testFile = (...names: string[]) =>
  `package raft\n\nimport "testing"\n\n${names.map((name) => `func ${name}(t *testing.T) {}\n`).join('')}`;

let written: string | undefined;

/** The reference of 2026 with a test of the course, and two that labs lacks. */
function laterHandOut(change: (src: string) => void = () => {}): string {
  if (written === undefined) {
    written = folderWith({});
    execFileSync(process.execPath, [packagePath('scripts', 'go-since-2025.mjs'), written]);
  }
  const src = join(folderWith({}), 'src');
  cpSync(join(written, 'src'), src, { recursive: true });
  writeFileSync(join(src, 'raft1/raft_test.go'), testFile('TestReElection3A', 'TestPreVote3A', 'TestLease3B'));
  change(src);
  return src;
}

async function stderrOf(cwd: string, ...args: string[]): Promise<string> {
  return stable((await labs(['test', ...args, '--seeds', '1', '--jobs', '1'], { cwd })).stderr, cwd);
}

describe.skipIf(!hasGo())('labs test points to labs go test', () => {
  test('for the tests of a part that it lacks, in a run and by name', async () => {
    const src = laterHandOut();
    expect(await stderrOf(src, '3A', '--suite', 'course', '--course', '2025')).toMatchInlineSnapshot(
      `"note: raft1 has 1 test that labs test lacks: TestPreVote3A. Run it with \`labs go test ./raft1 -run '^TestPreVote3A$'\`"`,
    );
    expect(await stderrOf(src, 'TestLease3B')).toMatchInlineSnapshot(`
      "error: \`labs test\` cannot run TestLease3B from the Go tests in raft1
      hint:  run the handout’s own test: \`labs go test ./raft1 -run '^TestLease3B$'\`"
    `);
    expect(await stderrOf(src, '-run', 'Lease')).toBe(await stderrOf(src, 'TestLease3B'));
    expect(await stderrOf(src, 'TestLeash3B')).toContain("there is no test 'TestLeash3B'");
  });

  test('for another signature, also below the lab that is tested', async () => {
    const src = laterHandOut((src) => {
      for (const [file, from, to] of [
        ['raft1/raft.go', 'func Make(', 'func Make(name string, '],
        ['kvraft1/rsm/rsm.go', 'raft.Make(', 'raft.Make("rsm", '],
      ] as const)
        writeFileSync(join(src, file), readFileSync(join(src, file), 'utf8').replace(from, to));
    });
    expect(await stderrOf(src, '3A/re-election')).toMatchInlineSnapshot(`
      "raft1/raft.go:59:1: error: the package 'raft1' differs from MIT’s handouts of 2020 to 2026:
        expected  func Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan raftapi.ApplyMsg) raftapi.Raft
        found     func Make(name string, peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft
        at        raft1/raft.go:59
      hint:  if your handout is newer than labs, or from another course, run its own tests: \`labs go test ./raft1\`. If you have changed a name, a parameter or a result yourself, change it back"
    `);
    expect(await stderrOf(src, '4A')).toContain("the package 'raft1' differs from MIT’s handouts");
  });

  test('for a package with another name', async () => {
    const src = laterHandOut((src) => renameSync(join(src, 'raft1'), join(src, 'raft2')));
    const asBefore = laterHandOut((src) => renameSync(join(src, 'raft1'), join(src, 'raft')));
    expect(await stderrOf(asBefore, '3A')).toContain('`labs go test ./raft`');
    expect(await stderrOf(src, '3A')).toMatchInlineSnapshot(`
      "error: labs test does not recognize this handout’s folder layout: there is no package 'DIR/raft1', but there are tests in raft2
      hint:  labs test knows MIT’s handouts of 2020 to 2026. For another handout, run its own tests: \`labs go test ./raft2\`"
    `);
    expect(await stderrOf(src, 'raft2')).toContain('`labs go test ./raft2`');
  });

  test('for a folder with tests, and without any package of a lab', async () => {
    const cwd = folderWith({ 'go.mod': 'module school\n', 'paxos/paxos_test.go': testFile('TestAgree') });
    expect(await stderrOf(cwd)).toMatchInlineSnapshot(`
      "error: labs test does not recognize this handout’s folder layout: there is no package of a lab, but there are tests in paxos
      hint:  labs test knows MIT’s handouts of 2020 to 2026. For another handout, run its own tests: \`labs go test ./paxos\`"
    `);
  });
});
