import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { changesBetween } from '../../../bench/bugs/changes-between.mjs';
import { faultyLines, rankOfQuote } from '../../../bench/bugs/quotes.mjs';
import { changeFiles } from '../../../bench/change-files.mjs';

const FILE = 'src/raft/raft.go';
const BUGGY = `func (rf *Raft) commit(n int) {
	if n >= rf.commitIndex { // a majority has it
		rf.commitIndex = n
	}
	DPrintf("committed")
	rf.applier.Signal()
}
`;

/** The numbers of the lines that count as faulty, given the fix. */
function faultyAfter(...fix: string[]): number[] {
  const [fixed, buggy] = ['fixed-', 'buggy-'].map((name) => mkdtempSync(join(tmpdir(), name)));
  for (const folder of [fixed, buggy]) changeFiles(folder, { [FILE]: BUGGY });
  changeFiles(fixed, { [FILE]: fix });
  return changesBetween(fixed, buggy).flatMap((change) => faultyLines(change, BUGGY).map(({ line }) => line));
}

describe('the faulty lines', () => {
  it('are those that the fix changes or removes', () => {
    expect(faultyAfter('>=', '>')).toEqual([2]);
    expect(faultyAfter('\trf.applier.Signal()\n', '')).toEqual([6]);
  });

  it('are the statements around a missing one, within its function', () => {
    expect(faultyAfter('\tDPrintf', '\trf.persist()\n\tDPrintf')).toEqual([3, 6]);
    expect(faultyAfter('Signal()\n', 'Signal()\n\trf.persist()\n')).toEqual([6]);
  });

  it('are no lines of which only comments, logging or spaces change', () => {
    expect(faultyAfter('a majority', 'a quorum', '"committed"', '"done"', ' = n', '  =  n')).toEqual([]);
  });
});

describe('a faulty line', () => {
  const faulty = faultyLines({ file: FILE, line: 2, after: ['if n >= rf.commitIndex {'] }, BUGGY);

  it.each([
    '    raft/raft.go:2: if n >= rf.commitIndex { // a majority has it → yes',
    '    2: if n >= rf.commitIndex { → no  (at 12 ms)',
    '> 2: if n >= rf.commitIn…',
    '    n = 3, set at 12 ms by src/raft/raft.go:2: if n >= rf.commitIndex {',
  ])('is quoted by %j', (row) => {
    expect(rankOfQuote([row], faulty)).toBe(1);
  });

  it.each([
    '  where     at raft.(*Raft).commit (src/raft/raft.go:2)',
    '✗   12 ms  server 3  applies index 2  [raft/raft.go:2]',
    '    12: if n >= rf.commitIndex {',
    '    kvraft/raft.go:2: if n >= rf.commitIndex {',
    '    2: kv.mu.Lock()',
    '    if n >= rf.commitIndex {',
  ])('is not quoted by %j', (row) => {
    expect(rankOfQuote([row], faulty)).toBeUndefined();
  });

  it('has its rank among quotes, whatever else the screen has', () => {
    const screen = [
      'servers disagree about index 2: an entry was replaced',
      '  raft/log.go:9: return n',
      '',
      '  raft/raft.go:2: if n >= rf.commitIndex {',
    ];
    expect(rankOfQuote(screen, faulty)).toBe(2);
  });
});
