// The history in `labs explain`, and the closer looks that it offers.

import { expect } from 'vitest';
import { nodesOf } from '../../../../../../src/failures/record/row.ts';
import { storyOf } from '../../../../../../src/report/explanation/story-of.ts';
import { textOf } from '../../../../../scenario/search/explained.ts';
import { answerTo, checkedScreen } from '../../../../failures/checked-screen.ts';
import { check } from './check.ts';

export const HISTORIES = [
  check('the history of an index has the statement that cuts the entry, not the next append', ['R21'], async (full) => {
    const { history, screen, whole } = await checkedScreen(full);
    expect(history.subject).toBe('index 2');
    // On one screen, the faulty line comes before the rest of the history.
    expect(screen).toContain('│ return index > 0;');
    expect(whole).toMatch(/"command 2"\} → \{term: \d+, command: "command 3"\}.*\n raft\/log\.ts:\d+: (?!.*push)/);
    expect(history.rows.map(({ text }) => text)).toEqual(
      expect.arrayContaining(['commitIndex 1 → 2', 'applies "command 3"']),
    );
  }),

  check('the history of a key has each server', ['K04'], async (full) => {
    const { history, screen, whole } = await checkedScreen(full);
    expect(whole.match(/^The history of .*/gm)).toEqual([expect.stringContaining('is executed twice')]);
    expect(whole).toMatch(/^The history of key "k", in which append\("x once y"\) is executed twice/m);
    expect(whole).toMatch(/ applies append\("x once y"\) .* → "… once yx once y".*\s.*kv-store\.ts:\d+/);
    // One screen has room only for both executions, and the wrong step between them.
    expect(screen).toMatch(/applies "x once y" at index.*^✗ [^\n]* restarts, and then differs.*"x once y" again/ms);
    const doubled = history.rows.filter(({ text }) => text.endsWith(' → "… once yx once y"'));
    expect(doubled.flatMap(nodesOf).sort()).toEqual([0, 1, 2]);
  }),

  check('the history of a request has each of its copies', ['P01'], async (full) => {
    const { history } = await checkedScreen(full);
    expect(history.rows.map(({ text }) => text).join('\n')).toMatch(
      /replies OK to Put.*the reply is lost.*replies ErrVersion to Put/s,
    );
  }),

  check('the mistake of a service gets no history of a variable of Raft', ['A04'], ({ hint, history }) => {
    expect(hint.text).toContain('its replicated counter is 0 instead of 1');
    expect(history?.subject ?? '').not.toMatch(/^server\./);
  }),

  check('a screen announces a history only if one of its rows fits', ['R07'], (full) => {
    expect(textOf(full, { rows: 60 })).toMatch(/^The history of /m);
    expect(textOf(full, { rows: 12 })).toMatch(/^In the order of time/m);
  }),

  check('the variable that happens to hold a key is not offered with --var', ['K29'], (full) => {
    expect(full.history?.subject).toMatch(/^key /);
    expect(storyOf(full.failure, full, full).closerLook).toMatch(/^--at /);
  }),

  check('a closer look shows the disputed entry on each server', ['R21'], async (full) => {
    const answer = await answerTo({ var: 'entries[1]', at: `${full.explanation.run.record.endMs}ms` }, full);
    const rows = answer.split('\n').filter((row) => /^server \d: /.test(row));
    expect(new Set(rows.map((row) => /command \d/.exec(row)[0]))).toEqual(new Set(['command 2', 'command 3']));
  }),

  check('a closer look at the whole run warns if the record of the code has ended early', ['R21'], async (full) => {
    const questions = [{ at: 'end' }, { var: 'commitIndex' }, { line: 'request-vote.ts:21' }];
    const answers = () => Promise.all(questions.map((question) => answerTo(question, full)));
    expect((await answers()).join()).not.toContain('warning');
    const { code } = full.explanation.run.record;
    code.fullAt = 20;
    try {
      for (const answer of await answers()) expect(answer).toMatch(/^warning: .* only before event 20, /m);
      expect((await answers())[0]).toMatch(/^The variables before event 20:/);
      expect(storyOf(full.failure, full, full).closerLook).toBe('--html run.html');
    } finally {
      code.fullAt = undefined;
    }
  }),
];
