import stringWidth from 'string-width';
import { describe, expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { nextCommand } from '../../../src/cli/screens/explanation/print-story.ts';
import { storyOf } from '../../../src/report/explanation/story-of.ts';
import { answerQuestion } from '../../../src/round/questions/answer-questions.ts';
import { type Bug, commitsOldTerms, forgetsSessions, inFile } from '../../scenario/search/buggy.ts';
import { explained, textOf } from '../../scenario/search/explained.ts';

const [leader, follower] = ['raft/leader.ts', 'raft/append-entries.ts'].map(inFile);
const WINDOW = { rows: 21, columns: 80 };

async function answerTo(options, { code, explanation }): Promise<string> {
  const recorded = () => ({ observations: { record: explanation.run.record } });
  const sources = { files: { linesIn: () => [] } };
  return (await answerQuestion({ setting: { options }, recorded, code: () => code, sources })).join('\n');
}

/** Explains a run, and checks what holds for every screen. */
async function shown(name: string, bugs: readonly Bug[]) {
  const full = await explained(name, bugs);
  const rows = textOf(full, WINDOW).split('\n');
  expect(rows.length).toBeLessThanOrEqual(WINDOW.rows);
  expect(rows.filter((row) => stringWidth(row) > WINDOW.columns && !row.includes(full.folder))).toEqual([]);
  const text = textOf(full);
  expect(text.split('\n')[0]).toContain(`error: ${full.failure.message}`);
  expect([...text.matchAll(/^ {2}\S+:\d+: /gm)].length).toBeLessThanOrEqual(3);
  const [next] = nextCommand('labs explain 1', storyOf(full.failure, full, full), false);
  const [, option, value] = /--(at|var) '?(.*?)'?$/.exec(next);
  const closer = await answerTo({ [option]: value }, full);
  const whole = textOf(full, { rows: Number.POSITIVE_INFINITY, columns: undefined }).replaceAll(/ +/g, ' ');
  return { history: full.history, screen: text.replaceAll(/ +/g, ' '), whole, next, closer };
}

describe('the screen has the history of', () => {
  test('a log index, with the statement that cuts the entry instead of the one that appends afterwards', async () => {
    const { history, screen, whole } = await shown('raft/persistence/figure-8-commit', [
      leader('return server.log.termAt(index) === server.currentTerm;', 'return index > 0;'),
    ]);
    expect(history.subject).toBe('index 2');
    // On one screen, the faulty line comes before the rest of the history.
    expect(screen).toContain('│ return index > 0;');
    expect(whole).toMatch(/"command 2"\} → \{term: \d+, command: "command 3"\}.*\n raft\/log\.ts:\d+: (?!.*push)/);
    expect(history.rows.map(({ text }) => text)).toEqual(
      expect.arrayContaining(['commitIndex 1 → 2', 'applies "command 3"']),
    );
  });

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

  test('a key, on each server', async () => {
    const { history, screen, whole } = await shown('kvraft/snapshots/retry-after-restore', [forgetsSessions]);
    expect(whole.match(/^The history of .*/gm)).toEqual([expect.stringContaining('is executed twice')]);
    expect(screen).toMatch(/^The history of key "k", in which append\("x once y"\) is executed twice:$/m);
    expect(screen).toMatch(/ applies append\("x once y"\) .* → "… once yx once y" \[kv-store\.ts:\d+\]$/m);
    const doubled = history.rows.filter(({ text }) => text.endsWith(' → "… once yx once y"'));
    expect(doubled.flatMap(({ nodes }) => nodes).sort()).toEqual([0, 1, 2]);
  });

  test('each copy of a request', async () => {
    const { history } = await shown(labBug('P01').scenario, [
      inFile('kvsrv/clerk.ts')("isRetry && reply.err === 'ErrVersion' ? 'ErrMaybe' : reply.err", 'reply.err'),
    ]);
    expect(history.rows.map(({ text }) => text).join('\n')).toMatch(
      /replies OK to Put.*the reply is lost.*replies ErrVersion to Put/s,
    );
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
    expect(screen).toMatch(/^The history of (mr-\d-\d).*removes \1.*await files\.remove/s);
  });
});

describe('a closer look', () => {
  const figure8 = () => explained('raft/persistence/figure-8-commit', [commitsOldTerms]);

  test('shows the disputed entry on each server', async () => {
    const full = await figure8();
    const answer = await answerTo({ var: 'entries[1]', at: `${full.explanation.run.record.endMs}ms` }, full);
    const rows = answer.split('\n').filter((row) => /^server \d: /.test(row));
    expect(new Set(rows.map((row) => /command \d/.exec(row)[0]))).toEqual(new Set(['command 2', 'command 3']));
  });

  test('at the whole run warns if the record of the code has ended early', async () => {
    const full = await figure8();
    const questions = [{ at: 'end' }, { var: 'commitIndex' }, { line: 'request-vote.ts:21' }];
    const answers = () => Promise.all(questions.map((question) => answerTo(question, full)));
    expect((await answers()).join()).not.toContain('warning');
    full.explanation.run.record.code.fullAt = 20;
    for (const answer of await answers()) expect(answer).toMatch(/^warning: .* only before event 20, /m);
    expect((await answers())[0]).toMatch(/^The variables before event 20:/);
    expect(storyOf(full.failure, full, full).closerLook).toBe('--html run.html');
  });
});
