import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith, stable } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';

testOnlyPorts();

const testFile = (...names: string[]) =>
  `package raft\n\nimport "testing"\n\n${names.map((name) => `func ${name}(t *testing.T) {}\n`).join('')}`;

let written: string | undefined;

/** The reference of 2026 with a test of the course, and two that labs lacks. */
function laterHandout(change: (src: string) => void = () => {}): string {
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

describe.skipIf(!hasGo())('with its ports alone, labs test points to the handout’s own tests', () => {
  test('for another signature, unless only the student’s own code calls that function', async () => {
    const src = laterHandout((src) => {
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
      hint:  if your handout is newer than labs, or from another course, run its own tests: \`labs test --course handout raft1\`. If you have changed a name, a parameter or a result yourself, change it back"
    `);
    expect(await labs(['test', '4A/basic', '--seeds', '1', '--jobs', '1'], { cwd: src })).toMatchObject({
      exitCode: 0,
    });
  });

  test('for a package with another name', async () => {
    const src = laterHandout((src) => renameSync(join(src, 'raft1'), join(src, 'raft2')));
    const asBefore = laterHandout((src) => renameSync(join(src, 'raft1'), join(src, 'raft')));
    expect(await stderrOf(asBefore, '3A')).toContain('`labs test --course handout raft`');
    expect(await stderrOf(src, '3A')).toMatchInlineSnapshot(`
      "error: labs test does not recognize this handout’s folder layout: there is no package 'DIR/raft1', but there are tests in raft2
      hint:  labs test knows MIT’s handouts of 2020 to 2026. For another handout, run its own tests: \`labs test --course handout raft2\`"
    `);
    expect(await stderrOf(src, 'raft2')).toContain('`labs test --course handout raft2`');
  });

  test('for a folder with tests, and without any package of a lab', async () => {
    const cwd = folderWith({ 'go.mod': 'module school\n', 'paxos/paxos_test.go': testFile('TestAgree') });
    expect(await stderrOf(cwd)).toMatchInlineSnapshot(`
      "error: labs test does not recognize this handout’s folder layout: there is no package of a lab, but there are tests in paxos
      hint:  labs test knows MIT’s handouts of 2020 to 2026. For another handout, run its own tests: \`labs test --course handout paxos\`"
    `);
  });
});
