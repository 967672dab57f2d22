import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { known } from '../../../../src/base/assert.ts';
import { packagePath } from '../../../../src/base/package-path.ts';
import { findCourse } from '../../../../src/labs/courses/registry.ts';
import { findLabTree } from '../../../../src/languages/go/build/go-target.ts';
import { loadGo } from '../../../../src/languages/go/build/load-go.ts';
import { GoHost } from '../../../../src/languages/go/wasm/go-host.ts';
import type { ReportDocument } from '../../../../src/report/document.ts';
import { findTest } from '../../../../src/runner/config/names.ts';
import { readBundle } from '../../../../src/runner/submission/read-bundle.ts';
import { runTest } from '../../../../src/testkit/lab-test/run-test.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith, withEditionAsN } from '../../../cli/labs.ts';
import { changedReference } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';
import { HAS_SANDBOX } from '../../../hostile/grade-hostile.ts';
import { gradesIn } from '../../../hostile/thieves.ts';

testOnlyPorts();

const ELECTION = '2A/initial-election';
const IDIOMS = readFileSync(packagePath('tests', 'go', 'races', 'idioms.go'), 'utf8');

async function runsIn(cwd: string, args: readonly string[]) {
  const { stdout, stderr } = await labs(['test', ...args, '--seeds', '1', '--jobs', '1', '--reporter', 'json'], {
    cwd,
  });
  expect(stdout, stderr).not.toBe('');
  return (JSON.parse(stdout) as ReportDocument).parts.flatMap(({ tests }) => tests);
}

describe.skipIf(!hasGo())('the race detector', () => {
  const idioms = changedReference({
    'raft/idioms.go': 'package raft\n\nimport (\n\t_ "6.824/raft/correct"\n\t_ "6.824/raft/late"\n)\n',
    'raft/correct/idioms.go': IDIOMS,
    'raft/late/idioms.go': IDIOMS.replace('isLate = false', 'isLate = true'),
  });

  test('knows every way to hand a variable over, and finds a late use in each', async () => {
    const [run] = await runsIn(idioms, [ELECTION]);
    const stacks = (run?.findings ?? []).map(({ stack }) => stack.join('\n'));
    expect(stacks.filter((stack) => stack.includes('correct/'))).toEqual([]);
    const found = new Set(stacks.map((stack) => /at late\.(\w+)/.exec(stack)?.[1]));
    const all = [...IDIOMS.matchAll(/^func (\w+)\(b \*box\)/gm)].map(([, name]) => name);
    // A pool orders two calls of Encode, also for Go's own detector in three runs of four.
    expect([...found].sort()).toEqual(all.filter((name) => name !== 'encoded').sort());
  });

  const racy = changedReference({
    'raft/election.go': [
      '\t\trf.mu.Lock()\n\t\tif rf.role == leader {',
      '\t\tterm := rf.currentTerm\n\t\trf.mu.Lock()\n\t\tif rf.role == leader || term < 0 {',
    ],
  });

  test('lists a race once, at no cost, with its variable, both accesses and their locks', async () => {
    const args = ['test', '2A', '--test', 'election', '--seeds', '1', '--jobs', '1', '--reporter', 'list'];
    const { stdout, exitCode } = await labs(args, { cwd: racy });
    const reports = stdout.match(/^\S*\s?warning: [\s\S]*?^ {2}replay .*\n/gm) ?? [];
    expect(
      withEditionAsN(reports.join(''))
        .replaceAll(/--go \S+/g, '--go 1.x')
        .replaceAll(/\(at [^)]*\)/g, '(at …)')
        .replaceAll(/goroutine \d+/g, 'goroutine N')
        .replace(/server \d/, 'server N')
        .replace(/event \d.*/, 'event N'),
    ).toMatchInlineSnapshot(`
      "raft/election.go:29:3: warning: a data race on rf.currentTerm

         27 │ func (rf *Raft) ticker() {
         28 │   for !rf.killed() {
      >  29 │     term := rf.currentTerm
         30 │     rf.mu.Lock()
         31 │     if rf.role == leader || term < 0 {
         32 │       rf.resetElectionTimer()
         33 │     } else if time.Since(rf.lastHeard) >= rf.electionTimeout {

      The other access is here:
        raft/raft.go:116
        113 │ func (rf *Raft) becomeFollower(term int) {
        114 │   rf.role = follower
        115 │   if term > rf.currentTerm {
        116 │     rf.currentTerm = term
        117 │     rf.votedFor = nobody
        118 │     rf.persist()
        119 │   }

        details   in server N, one goroutine reads rf.currentTerm without a lock, and another one writes it while it holds rf.mu
        where     goroutine N reads it without a lock (at …)
                  at raft.(*Raft).ticker (raft/election.go:29)
                  started by raft.Make (raft/raft.go:74)
                  goroutine N, an RPC handler, writes it while it holds rf.mu (at …)
                  at raft.(*Raft).becomeFollower (raft/raft.go:116)
                  at raft.(*Raft).RequestVote (raft/election.go:99)
        hint      a read needs the lock, too, even in a condition or in the arguments of DPrintf. Copy the value into a local variable while you hold the lock; a copy of a slice still shares its elements
        test      2A/initial-election and 2 more tests
        points    none are lost: the course’s grading does not look for data races
        same in   2A/re-election, 2A/many-elections
        rule      all.no-data-race: of two accesses to a variable, one of them a write, one happens before the other (The Go Memory Model)
        noticed   event N
        replay    labs replay 2A/initial-election@1vN --race --go 1.x
      "
    `);
    expect(exitCode).toBe(0);
  });

  test('fails a test with --race, is off with --no-race, and changes no run', async () => {
    const [[failing], [blind]] = [
      await runsIn(racy, [ELECTION, '--race']),
      await runsIn(racy, [ELECTION, '--no-race']),
    ];
    expect(failing).toMatchObject({ status: 'failed', courseStatus: 'passed', failure: { property: 'no data race' } });
    expect(blind).toMatchObject({ status: 'passed', digest: failing?.digest });
    expect(blind?.findings).toBeUndefined();
  });

  test('names a small field that shares its word with another one', async () => {
    const folder = changedReference({
      'raft/raft.go': ['type Raft struct {', 'type Raft struct {\n\tbefore int32\n\tflag bool\n\tafter int'],
      'raft/election.go': [
        '\t\trf.mu.Lock()\n\t\tif rf.role == leader {',
        '\t\tgo func() { rf.flag = true }()\n\t\trf.mu.Lock()\n\t\tif rf.role == leader {',
      ],
    });
    const [run] = await runsIn(folder, [ELECTION]);
    expect(run?.findings?.map(({ message }) => message)).toEqual(['a data race on rf.flag']);
  });

  test('labs explain marks the lines of both accesses', async () => {
    const { stdout } = await labs(['explain', `${ELECTION}@1`, '--race'], { cwd: racy });
    expect(stdout).toMatch(/✓ .* writes rf\.currentTerm while it holds rf\.mu\s+\[\S+\.go:\d+\]/);
    expect(stdout).toMatch(/✗ .* reads rf\.currentTerm without a lock.*\s29 │ +term := rf\.currentTerm/s);
  });

  test.skipIf(!HAS_SANDBOX)('in labs grade, a race is a finding, unless the config says otherwise', async () => {
    const earned = async (race: object) => {
      const parts = { '2A': { points: 1, tests: { [ELECTION]: 1 } } };
      const config = { version: 1, course: '2022', seeds: 1, parts, grade: { parts: ['2A'] }, ...race };
      const folder = folderWith({ 'grading.config.json': JSON.stringify(config) });
      cpSync(racy, join(folder, 'class', 'student', 'src'), { recursive: true });
      const { told, submissions } = await gradesIn(folder);
      return [told.student, submissions[0].report.parts[0].tests[0].findings?.map(({ message }) => message)];
    };
    expect(await earned({})).toEqual(['1', ['a data race on rf.currentTerm']]);
    expect(await earned({ race: false })).toEqual(['1', undefined]);
    expect(await earned({ race: true })).toEqual(['0: a data race on rf.currentTerm', undefined]);
  });

  test('that has gone blind gives no verdict', async () => {
    const labTree = known(findLabTree(racy), 'hand-out');
    const bundle = readBundle(await loadGo(labTree, 'raft', undefined, undefined, { isInstrumented: true }));
    const host = new GoHost({ ...bundle, code: bundle.code.replaceAll('"isWrite":true', '"isWrite":null') });
    const run = await runTest(findTest(findCourse('2022'), ELECTION), {
      seed: 1,
      host,
      variation: { races: 'failure' },
    });
    host.close();
    expect([run.status, run.failure?.message]).toEqual([
      'inconclusive',
      'the race detector does not work with this version of Go',
    ]);
  });

  test('shows what breaks if the two accesses come in the other order', async () => {
    const late = changedReference({
      'raft/raft.go': [
        'func (rf *Raft) Start(',
        `var names map[int]string

func init() {
	go func() {
		names = map[int]string{}
	}()
	go func() {
		time.Sleep(10 * time.Millisecond)
		names[0] = "first"
	}()
}

func (rf *Raft) Start(`,
      ],
    });
    const [run] = await runsIn(late, [ELECTION]);
    expect(run?.status).toBe('passed');
    expect(run?.findings?.[0]?.actual).toMatch(/in the other order .* fails: server \d crashed: .*nil map/);
  });

  test('watches a program of Gossip Glomers', async () => {
    const cwd = folderWith({});
    cpSync(packagePath('tests', 'glomers', 'go'), cwd, { recursive: true });
    const code = readFileSync(join(cwd, 'main.go'), 'utf8');
    const counting = `${code.replace('case "init":', '$& go count(); go count();')}\nvar calls int\n\nfunc count() {\n\tcalls++\n}\n`;
    writeFileSync(join(cwd, 'main.go'), counting);
    const [run] = await runsIn(cwd, ['1']);
    expect(run?.findings?.map(({ message }) => message)).toEqual(['a data race on calls']);
  });
});

test.skipIf(!hasGo())('a copy of a mutex that races with its Lock is no matter of sync/atomic', async () => {
  const src = changedReference({
    'raft/guarded.go': `package raft

import (
	"sync"
	"time"
)

type guarded struct{ mu sync.Mutex }

var slot guarded

func init() {
	go func() { slot = guarded{} }()
	go func() {
		time.Sleep(time.Millisecond)
		slot.mu.Lock()
		slot.mu.Unlock()
	}()
}
`,
  });
  const [run] = await runsIn(src, [ELECTION]);
  const races = run?.findings?.filter(({ reason }) => reason === 'data race');
  expect(races).toHaveLength(1);
  expect(JSON.stringify(races)).not.toMatch(/atomic/);
});
