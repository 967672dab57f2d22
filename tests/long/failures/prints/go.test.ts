import { cpSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { EDITION } from '../../../../src/base/edition.ts';
import { packagePath } from '../../../../src/base/package-path.ts';
import { whyNoNativeMachine } from '../../../../src/languages/go/build/go-test/machines.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith } from '../../../cli/labs.ts';
import { changedReference } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';

function placeOf(cwd: string, file: string, text: string): string {
  const [before = ''] = readFileSync(join(cwd, file), 'utf8').split(text);
  return `${basename(file)}:${before.split('\n').length}`;
}

describe.skipIf(!hasGo())('a panic at an index that is in a local variable', () => {
  const cwd = changedReference({
    'raft/replication.go': [
      'rf.nextIndex[peer] = index + 1',
      'rf.nextIndex[peer] = index + 5',
      'prevLogIndex := rf.nextIndex[peer] - 1',
      'prev := rf.nextIndex[peer] - 1\n\tprevLogIndex := len(rf.log.entries) - len(rf.log.entries[prev:])',
    ],
  });
  const place = placeOf(cwd, 'raft/replication.go', 'entries[prev:]');
  const explain = (...args: string[]) => labs(['explain', '2B/basic-agree@1', ...args], { cwd });

  test('is quoted with that variable and the length', async () => {
    expect((await explain()).stdout).toMatch(/\[prev:\].*\n.* \^{4} 5, with len\(rf\.log\.entries\) = \d/);
  });

  test('--var follows the variable', async () => {
    expect((await explain('--var', 'prev')).stdout).toMatch(/prev = 0.*prev = 5\n.*This is the same run/s);
  });

  test('a print that does not compile gets the words of the compiler', async () => {
    const { exitCode, stderr } = await explain('--print', `${place} perv`);
    expect(exitCode).toBe(2);
    expect(stderr).toContain(`a print does not compile\n\n${place}: undefined: perv`);
  });

  test('a print that takes a held lock is said to change the run', async () => {
    expect((await explain('--print', `${place} rf.GetState()`)).stdout).toContain('This is NOT the same run');
  });
});

describe.skipIf(!hasGo())('a quoted condition', () => {
  test.each([
    ['assigns commitIndex', 'rf.commitIndex = n'],
    ['calls a setter', 'rf.commit(n)'],
  ])('shows the count of a leader that forgets itself, and %s', async (_, commit) => {
    const cwd = changedReference({
      'raft/replication.go': [
        'if n > rf.commitIndex && rf.log.term(n) == rf.currentTerm {',
        `count := 0
        for peer := range rf.peers {
          if peer != rf.me && rf.matchIndex[peer] >= n {
            count++
          }
        }
        if count > len(rf.peers)/2 && rf.log.term(n) == rf.currentTerm {`,
        'rf.commitIndex = n\n',
        `${commit}\n`,
      ],
      'raft/commit.go': 'package raft\n\nfunc (rf *Raft) commit(n int) {\n\trf.commitIndex = n\n}\n',
    });
    const { stdout } = await labs(['explain', '2B/fail-agree@1'], { cwd });
    expect(stdout).toMatch(/if count > len\(rf\.peers\)\/2 .*\n.* ─{23} false, with count = 1/);
  });

  test('names the operand that has denied a vote', async () => {
    const cwd = changedReference({
      'raft/election.go': [
        'if args.Term < rf.currentTerm || !isFree || !rf.isUpToDate(args.LastLogIndex, args.LastLogTerm) {',
        'upToDate := args.LastLogIndex > rf.log.lastIndex()\n\tif !(args.Term == rf.currentTerm && isFree && upToDate) {',
      ],
    });
    expect((await labs(['explain', '2A/initial-election@1'], { cwd })).stdout).toMatch(
      /&& upToDate\).*\n.* ─{8} false/,
    );
  });
});

test.skipIf(!hasGo()).each(whyNoNativeMachine() ? ['-wasm'] : ['-wasm', ''])(
  'a test of the course takes prints, too: %s',
  async (machine) => {
    const cwd = folderWith({});
    cpSync(packagePath('tests', 'go', 'council'), cwd, { recursive: true });
    const print = `${placeOf(cwd, 'council/council.go', 'I chair era')} 6 * 7`;
    const { stdout } = await labs(
      ['explain', `council/TestUnfair@1v${EDITION}${machine}`, '--course', 'handout', '--print', print],
      { cwd },
    );
    expect(stdout).toMatch(/server 2 {2}council\.go:\d+ 6 \* 7 = 42\n.*This is the same run/s);
  },
);

test.skipIf(!hasGo())('a print fits every kind of line in Go', async () => {
  const cwd = changedReference({
    'raft/replication.go': ['rf.role = leader', 'rf.role = leader\n\tforms(1)'],
    'raft/forms.go': `package raft

type flag bool // Größe

func forms(n int) flag {
	var f flag = n > 0
	seen, ch := map[int]bool{1: true}, make(chan int, 1)
outer:
	for k := range seen {
		if v, ok := seen[k]; !ok {
			continue outer
		} else if v && n > 5 {
			break outer
		}
	}
	ch <- n
	select {
	case got := <-ch:
		n += got
	}
	switch x := interface{}(n).(type) {
	case int:
		n = x
	}
	for {
		return f && n == 3
	}
}
`,
  });
  const lines = ['5', '6 f', '9', '9 k', '10 v, ok', '12', '16', '17', '18 got', '19', '22 x', '25', '26'];
  const prints = lines.flatMap((line) => ['--print', `forms.go:${line}`]);
  const { stdout, stderr } = await labs(['explain', '2A/initial-election@1', '-v', ...prints], { cwd });
  expect(stdout, stderr).toContain('This is the same run');
  expect(stdout.match(/forms\.go.*/g)?.join('\n')).toMatchInlineSnapshot(`
    "forms.go:5 n = 1
    forms.go:6 f = true
    forms.go:9 seen = {1: true}
    forms.go:9 k = 1
    forms.go:10 v = true, ok = true
    forms.go:12 → no, n > 5 is false, n = 1, v = true
    forms.go:16 n = 1
    forms.go:17 is reached
    forms.go:18 got = 1
    forms.go:19 n = 1, got = 1
    forms.go:22 x = 2
    forms.go:25 is reached
    forms.go:26 → no, n == 3 is false, n = 2, f = true"
  `);
});
