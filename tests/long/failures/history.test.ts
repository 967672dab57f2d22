import { describe, expect, test } from 'vitest';
import { type Bug, inFile } from '../../scenario/search/buggy.ts';
import { explained } from '../../scenario/search/explained.ts';
import { checkedScreen } from './checked-screen.ts';

const [leader, follower] = ['raft/leader.ts', 'raft/append-entries.ts'].map(inFile);

const shown = async (name: string, bugs: readonly Bug[]) => checkedScreen(await explained(name, bugs));

describe('the screen has the history of', () => {
  test('a commitIndex that falls, which is not called a mistake', async () => {
    const { screen } = await shown('raft/log/fail-agree', [
      follower(
        'export function onAppendEntries(',
        'export function onAppendEntries(server: Server, args: AppendEntriesArgs) {\nif (server.commitIndex === 2) server.commitIndex = 1;\nif (server.commitIndex < server.lastApplied) throw new Error("behind");\nreturn handle(server, args);\n}\nfunction handle(',
      ),
    ]);
    expect(screen).toMatch(/^ \S+ ms #\d+ server \d commitIndex 2 → 1/m);
    expect(screen).toContain('server.commitIndex = 1;');
  });

  test('the variable behind a crash, through a local one, and next: lists its changes', async () => {
    const { screen, next, closer } = await shown('raft/log/basic-agree', [
      leader('Math.max(server.nextIndex[peer]!, server.matchIndex[peer] + 1)', 'server.nextIndex[peer]! + 7'),
    ]);
    expect(screen).toMatch(/nextIndex\[\d\] 1 → 8.*\n raft\/leader\.ts:\d+: .* \+ 7;/);
    expect(next).toBe('next: labs explain 1 --var server.nextIndex');
    expect(closer).toContain('1 → 8');
  });

  test('an index that has fallen to zero, and not the term that was checked before', async () => {
    const { next } = await shown('raft/log/basic-agree', [
      leader('Math.max(server.nextIndex[peer]!, server.matchIndex[peer] + 1)', '0'),
      leader(
        'if (pacing.isWaiting) return;',
        'if (server.currentTerm === 0) return;\n[log][nextIndex - 1]!.termAt(0);',
      ),
    ]);
    expect(next).toBe('next: labs explain 1 --var server.nextIndex');
  });

  test('a file, from its temporary name to its removal', async () => {
    const reduce = inFile('mapreduce/run-reduce.ts');
    const { history, screen } = await shown('mapreduce/crash-in-write', [
      reduce(
        'for (const { key, value } of pairs) {',
        'await files.remove(intermediateName(map, reduce));\nfor (const { key, value } of pairs) {',
      ),
      reduce(
        'await files.read(intermediateName(map, reduce))',
        "await files.read(intermediateName(map, reduce)).catch(() => '[]')",
      ),
    ]);
    expect(history.rows.map(({ text }) => text.split(' ')[0]).join(' ')).toMatch(
      /^writes renames.* reads removes tries/,
    );
    expect(history.rows.find(({ isLoss }) => isLoss).place.file).toBe('mapreduce/run-reduce.ts');
    expect(screen).toMatch(/^The history of (mr-\d-\d).*removes \1.*await files\.remove/ms);
  });
});
