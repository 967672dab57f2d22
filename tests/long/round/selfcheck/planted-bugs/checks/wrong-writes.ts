// What is said of a write that a store loses or repeats.

import { expect } from 'vitest';
import { wordedTable } from '../../../../../../src/failures/record/table.ts';
import { textOf } from '../../../../../scenario/search/explained.ts';
import { check, type ExplainedBug } from './check.ts';

const REPEATS = ['K03', 'K04', 'K08', 'K26', 'K32', 'K33', 'S03', 'S20', 'S22', 'KA01'];
/** The other bugs that would lose a write are caught before a client can see it, or make the store hang. */
const LOSES = ['K09', 'K18', 'K28', 'K29', 'K30', 'S06', 'S13', 'S14', 'S25', 'S26', 'KA07', 'H05', 'H12', 'Q06'];
/** Their tests end at the first get that lacks the write, and only a later get could prove that it is gone. */
const MAY_LOSE = ['S02', 'S28', 'H02'];

function tableOf({ explanation, table }: ExplainedBug): string {
  const { title, rows } = wordedTable(explanation.run, table);
  return [title, ...rows.map(({ who, text }) => `${who.replace(/^.* ms /, '')} ${text}`)].join('\n');
}

export const WRONG_WRITES = [
  check('the store is said to repeat a write', REPEATS, ({ failure }) => {
    expect(failure.message).toMatch(/^(an append|a put) took effect (twice|again)/);
  }),

  check('the store is said to lose a write', LOSES, ({ failure }) => {
    expect(failure.message).toMatch(/acknowledged (write|put)|did not find a key that an earlier put had created/);
  }),

  check('the store is only said to return a stale value', MAY_LOSE, ({ failure }) => {
    expect(failure.message).toBe('a get returned a stale value');
  }),

  check('each execution of a repeated write has its server, its index and its ids', ['K08'], (full) => {
    const table = tableOf(full);
    expect(table).toMatch(/^The history of key "k", in which append\(".*"\) is executed twice\n/);
    const executions = [
      ...table.matchAll(/^server \d applies append.* at index (\d+), with clientId \w+ and seq (\d+): /gm),
    ];
    expect(new Set(executions.map(([, index]) => index)).size).toBe(2);
    expect(new Set(executions.map(([, , seq]) => seq)).size).toBe(2);
  }),

  check('a put whose repetition no history can prove is seen in the server’s variables', ['KA03'], (full) => {
    expect(tableOf(full)).toMatch(/^The history of key "k", in which put\(.*\) is executed twice\n/);
  }),

  check('a put that comes back is called overwritten, since only variables show its repetition', ['K14'], (full) => {
    expect(full.failure.message).toBe('a get returned a value that a later put had overwritten');
    expect(tableOf(full)).toMatch(/^The history of key "put 0", in which put\(.*\) is executed twice\n/);
  }),

  check('a lost write is not said to be executed twice', ['K09', 'S13'], (full) => {
    expect(tableOf(full)).toMatch(/^The history of key ".*", in short\n/);
  }),

  check('a value that grows is shown from shortly before its first difference', ['KA01'], (full) => {
    expect(tableOf(full)).toMatch(/"…(.+)" → "…\1x 0 \d y"/);
  }),

  check('a late copy of a shard is shown to overwrite a write', ['S13'], (full) => {
    expect(textOf(full).replaceAll(/\s+/g, ' ')).toMatch(
      /^error: [^:]* The history of key .*\[kv-store\.ts:\d+\].*" → "[^"]*", as sent by group \d+ at [\d,]+ ms in InstallShard.*in install: the change at/,
    );
  }),
];
